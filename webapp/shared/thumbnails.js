// The types of pictures that the server can scale down. It refuses to make a thumbnail of any other.

export const hasThumbnail = ({ MediaType }) => /^image\/(jpeg|png|gif)\b/.test(MediaType);
