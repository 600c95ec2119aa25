// Uses a bucket with the default settings of the AWS SDK for JavaScript. ops/test/clients runs it.
//   Usage: node sdk.mjs ENDPOINT BUCKET

import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { GetObjectCommand, PutObjectCommand, S3, paginateListObjectsV2 } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { createPresignedPost } from '@aws-sdk/s3-presigned-post';
import { getSignedUrl } from '@aws-sdk/s3-request-presigner';

const [endpoint, Bucket] = process.argv.slice(2);
const client = new S3({ endpoint, region: 'us-east-1' });
const small = randomBytes(100_000);
const large = randomBytes(12_000_000);

/** The SDK also verifies the checksum in the answer. */
async function assertStored(Key, bytes) {
  const answer = await client.getObject({ Bucket, Key });
  assert.ok(bytes.equals(await answer.Body.transformToByteArray()), Key);
  assert.equal(answer.ContentEncoding, undefined);
  return answer;
}

const put = await client.putObject({ Bucket, Key: 'a b+ä', Body: small });
assert.equal(put.ETag, `"${createHash('md5').update(small).digest('hex')}"`);
assert.ok(put.ChecksumCRC32);
await assert.rejects(client.putObject({ Bucket, Key: 'a b+ä', Body: 'other', IfNoneMatch: '*' }),
  { name: 'PreconditionFailed' });
await client.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/${encodeURIComponent('a b+ä')}` });
await assertStored('copy', small);
const range = await client.getObject({ Bucket, Key: 'a b+ä', Range: 'bytes=10-19' });
assert.ok(small.subarray(10, 20).equals(await range.Body.transformToByteArray()));

// The SDK sends a stream as aws-chunked, with the checksum in a trailer.
await client.putObject({ Bucket, Key: 'stream', Body: Readable.from([small]), ContentLength: small.length });
assert.equal((await assertStored('stream', small)).ChecksumCRC32, put.ChecksumCRC32);

await new Upload({ client, params: { Bucket, Key: 'parts', Body: Readable.from([large]) } }).done();
assert.match((await assertStored('parts', large)).ETag, /-3"$/);

const presign = (Command) => getSignedUrl(client, new Command({ Bucket, Key: 'presigned' }));
const sent = await fetch(await presign(PutObjectCommand), { method: 'PUT', body: 'by URL' });
assert.equal(sent.status, 200, await sent.text());
assert.equal(await (await fetch(await presign(GetObjectCommand))).text(), 'by URL');

const { url, fields } = await createPresignedPost(client, { Bucket, Key: 'form' });
const form = new FormData();
Object.entries({ ...fields, file: new Blob([small]) }).forEach(([name, value]) => form.append(name, value));
const posted = await fetch(url, { method: 'POST', body: form });
assert.equal(posted.status, 204, await posted.text());
await assertStored('form', small);

const keys = [];
for await (const page of paginateListObjectsV2({ client, pageSize: 2 }, { Bucket })) {
  keys.push(...page.Contents.map(({ Key }) => Key));
}
assert.deepEqual(keys, ['a b+ä', 'copy', 'form', 'parts', 'presigned', 'stream']);
await client.deleteObjects({ Bucket, Delete: { Objects: keys.map((Key) => ({ Key })) } });
await assert.rejects(client.getObject({ Bucket, Key: 'copy' }), { name: 'NoSuchKey' });
await client.deleteBucket({ Bucket });
