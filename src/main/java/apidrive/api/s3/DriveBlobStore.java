package apidrive.api.s3;

import java.io.InputStream;
import java.util.List;

import apidrive.directory.Bucket;
import apidrive.directory.s3.Buckets;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.blobstore.domain.MultipartUpload;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.BucketCannedACL;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.CreateBucketRequest;
import software.amazon.awssdk.services.s3.model.CreateBucketResponse;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningRequest;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadBucketRequest;
import software.amazon.awssdk.services.s3.model.HeadBucketResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListBucketsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.PutBucketVersioningRequest;
import software.amazon.awssdk.services.s3.model.PutBucketVersioningResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** The storage that S3Proxy calls during one request. It only delegates, because this interface changes often. */
final class DriveBlobStore implements BlobStore {
    private final S3Call call;
    private final Buckets buckets;
    private final ObjectReads reads;
    private final ObjectWrites writes;
    private final ObjectDeletions deletions;
    private final ObjectListings listings;
    private final MultipartUploads uploads;
    private final HttpServletResponse response;

    DriveBlobStore(S3Storage storage, S3Call call, HttpServletResponse response) {
        this.call = call;
        this.buckets = storage.buckets();
        this.reads = new ObjectReads(storage, call, response);
        this.writes = new ObjectWrites(storage, call);
        this.deletions = new ObjectDeletions(storage.deletions(), call);
        this.listings = new ObjectListings(storage.listing(), call);
        this.uploads = new MultipartUploads(storage, call);
        this.response = response;
    }

    @Override
    public ListBucketsResponse list() {
        throw new IllegalStateException("BucketListings answers this request");
    }

    @Override
    public HeadBucketResponse headBucket(HeadBucketRequest request) {
        requireBucket(request.bucket());
        return HeadBucketResponse.builder().build();
    }

    @Override
    public CreateBucketResponse createContainer(CreateBucketRequest request) {
        buckets.create(call.space(), request.bucket(), call.caller());
        return CreateBucketResponse.builder().build();
    }

    @Override
    public void deleteBucket(String bucket) {
        buckets.delete(call.space(), bucket, call.caller());
    }

    @Override
    public boolean supportsVersioning() {
        return true;
    }

    @Override
    public GetBucketVersioningResponse getBucketVersioning(GetBucketVersioningRequest request) {
        BucketVersioningStatus status = switch (requireBucket(request.bucket()).versioning()) {
            case NEVER -> null;
            case ENABLED -> BucketVersioningStatus.ENABLED;
            case SUSPENDED -> BucketVersioningStatus.SUSPENDED;
        };
        return GetBucketVersioningResponse.builder().status(status).build();
    }

    @Override
    public PutBucketVersioningResponse putBucketVersioning(PutBucketVersioningRequest request) {
        buckets.setVersioning(call.space(), request.bucket(), call.caller(),
                request.versioningConfiguration().status() == BucketVersioningStatus.ENABLED);
        return PutBucketVersioningResponse.builder().build();
    }

    @Override
    public ListObjectsResponse listV1(ListObjectsRequest request) {
        return listings.list(request);
    }

    @Override
    public ListObjectsV2Response list(ListObjectsV2Request request) {
        return listings.list(request);
    }

    @Override
    public ListObjectVersionsResponse listVersions(ListObjectVersionsRequest request) {
        return listings.list(request);
    }

    @Override
    public DeleteObjectResponse removeBlob(DeleteObjectRequest request) {
        return deletions.delete(request);
    }

    @Override
    public DeleteObjectsResponse removeBlobs(DeleteObjectsRequest request) {
        return deletions.delete(request);
    }

    @Override
    public CopyObjectResponse copyBlob(CopyObjectRequest request) {
        return writes.copy(request);
    }

    @Override
    public HeadObjectResponse blobMetadata(HeadObjectRequest request) {
        return reads.head(request);
    }

    @Override
    public ResponseInputStream<GetObjectResponse> getBlob(GetObjectRequest request) {
        return reads.get(request);
    }

    @Override
    public PutObjectResponse putBlob(PutObjectRequest request, InputStream bytes) {
        return writes.put(request, bytes);
    }

    @Override
    public BucketCannedACL getContainerAccess(String bucket) {
        requireBucket(bucket);
        return BucketCannedACL.PRIVATE;
    }

    @Override
    public void setContainerAccess(String bucket, BucketCannedACL access) {
        requireUnchanged(getContainerAccess(bucket), access);
    }

    @Override
    public ObjectCannedACL getBlobAccess(String bucket, String key) {
        return getBlobAccess(bucket, key, null);
    }

    @Override
    public ObjectCannedACL getBlobAccess(String bucket, String key, String versionId) {
        reads.find(bucket, key, versionId);
        return ObjectCannedACL.PRIVATE;
    }

    @Override
    public void setBlobAccess(String bucket, String key, ObjectCannedACL access) {
        setBlobAccess(bucket, key, access, null);
    }

    @Override
    public void setBlobAccess(String bucket, String key, ObjectCannedACL access, String versionId) {
        requireUnchanged(getBlobAccess(bucket, key, versionId), access);
    }

    @Override
    public MultipartUpload initiateMultipartUpload(CreateMultipartUploadRequest request) {
        return new MultipartUpload(uploads.start(request), request);
    }

    @Override
    public void abortMultipartUpload(MultipartUpload upload) {
        uploads.abort();
    }

    @Override
    public CompleteMultipartUploadResponse completeMultipartUpload(MultipartUpload upload,
            CompleteMultipartUploadRequest request) {
        throw new IllegalStateException("MultipartRoutes answers this request");
    }

    @Override
    public UploadPartResponse uploadMultipartPart(MultipartUpload upload, UploadPartRequest request,
            InputStream bytes) {
        return uploads.uploadPart(bytes, response);
    }

    @Override
    public List<Part> listMultipartUpload(MultipartUpload upload) {
        throw new IllegalStateException("MultipartRoutes answers this request");
    }

    @Override
    public List<software.amazon.awssdk.services.s3.model.MultipartUpload> listMultipartUploads(String bucket) {
        throw new IllegalStateException("BucketListings answers this request");
    }

    @Override
    public long getMinimumMultipartPartSize() {
        return MultipartCompletion.MIN_PART_BYTES;
    }

    @Override
    public void close() {
        reads.close();
    }

    private Bucket requireBucket(String name) {
        return buckets.get(call.space(), name, call.caller());
    }

    private static <T> void requireUnchanged(T acl, T wanted) {
        if (acl != wanted) {
            throw new S3ProxyException(S3ErrorCode.NOT_IMPLEMENTED, "The only ACL is private.");
        }
    }
}
