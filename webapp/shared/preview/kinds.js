// Tells the kind of a file from its media type and its name. Clients send many types for the same kind, or none.

import { t } from '../language.js';

const TEXT_TYPE = /^(text\/(?!html|rtf)|application\/(json|xml|(x-)?(yaml|sh|shellscript|javascript)|sql|toml)\b)/i;
/**
 * The first row that matches applies. Each has a kind, a pattern for types, and extensions.
 * @type {[string, RegExp, string][]}
 */
const KINDS = [
  ['video', /^video\//i, 'mp4 m4v mov webm'],
  ['audio', /^audio\//i, 'mp3 m4a ogg flac wav'],
  ['picture', /^image\//i, 'jpg jpeg png gif webp heic heif tif tiff bmp'],
  ['pdf', /^application\/pdf\b/i, 'pdf'],
  ['markdown', /^text\/(x-(web-)?)?markdown\b/i, 'md markdown'],
  ['table', /^text\/(csv|tab-separated-values)\b/i, 'csv tsv'],
  [
    'office',
    /^(application\/vnd\.(openxmlformats-officedocument|oasis\.opendocument)\.|(application|text)\/rtf\b)/i,
    'doc docx docm dotx dotm xls xlsx xlsm xlsb xltx xltm ppt pptx pptm pps ppsx ppsm potx potm '
    + 'odt ods odp odg ott ots otp otg rtf',
  ],
  ['text', TEXT_TYPE, 'txt log json xml yml yaml toml ini conf properties sql sh py java js css go rs c h'],
];
const KIND_NAMES = {
  video: t('Video'),
  audio: t('Audio'),
  picture: t('Picture'),
  pdf: t('Document'),
  markdown: t('Text'),
  table: t('Table'),
  office: t('Document'),
  text: t('Text'),
};
/** @type {[RegExp, string][]} */
const OFFICE_NAMES = [
  [/^(DOC.?|ODT)$/, t('Document')],
  [/^(XLS.?|ODS)$/, t('Spreadsheet')],
  [/^(PPT.?|ODP)$/, t('Presentation')],
];

/** Returns undefined for a file of another kind. */
export function kindOf({ MediaType, Name }) {
  const extension = /\.(\w+)$/.exec(Name)?.[1].toLowerCase();
  return KINDS.find(([, type, extensions]) => type.test(MediaType) || extensions.split(' ').includes(extension))?.[0];
}

/** Names the type of a file for people, such as "Spreadsheet (XLSX)" or "ZIP file". */
export function typeName(file) {
  const extension = /.\.([a-z0-9]{1,5})$/i.exec(file.Name)?.[1].toUpperCase();
  const kind = OFFICE_NAMES.find(([pattern]) => pattern.test(extension ?? ''))?.[1] ?? KIND_NAMES[kindOf(file)];
  if (!kind) {
    return extension ? t('{extension} file', { extension }) : t('File');
  }
  return extension ? `${kind} (${extension})` : kind;
}

export const isText = (file) => ['markdown', 'table', 'text'].includes(kindOf(file));

/** Returns the standard name of the encoding that a media type declares; null if it has none that is known. */
export function declaredEncoding(mediaType) {
  try {
    return new TextDecoder(/;\s*charset="?([^\s;"]+)/i.exec(mediaType)?.[1] ?? '').encoding;
  } catch {
    return null;
  }
}
