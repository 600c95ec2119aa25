"""The objects of ops/test/moving-in, in the bucket photos.

usage: moving_in.py fill | change | check mc | check rclone
"""
import datetime
import gzip
import io
import os
import random
import sys

import boto3

BUCKET = "photos"
ARRIVES = {"mc": {"bytes", "headers", "metadata", "ETag", "tags", "folder marker"},
           "rclone": {"bytes", "headers", "metadata", "ETag", "file date"}}
HEADERS = {"ContentType": "text/x-test", "ContentEncoding": "gzip", "ContentDisposition": "inline",
           "ContentLanguage": "de", "CacheControl": "max-age=5"}
old, new = (boto3.client("s3", region_name="us-east-1", endpoint_url=os.environ[side + "_URL"],
                         aws_access_key_id=os.environ[side + "_KEY"],
                         aws_secret_access_key=os.environ[side + "_SECRET"]) for side in ("OLD", "NEW"))


def put(key, body=b"text", **options):
    old.put_object(Bucket=BUCKET, Key=key, Body=body, **options)


def fill():
    tomorrow = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=1)
    put("rich", gzip.compress(b"text"), Metadata={"colour": "red"}, Tagging="a=b", Expires=tomorrow,
        StorageClass="REDUCED_REDUNDANCY", ChecksumAlgorithm="SHA256", **HEADERS)
    put("empty/", b"")
    for key in "Grüße +%?#/a b", "public/a", "changed", "deleted", "versions", "versions":
        put(key)
    old.upload_fileobj(io.BytesIO(random.randbytes(17 << 20)), BUCKET, "large")


def change():
    put("changed", b"TEXT")  # of the same size
    put("added")
    old.delete_object(Bucket=BUCKET, Key="deleted")


def head(client, key):
    return client.head_object(Bucket=BUCKET, Key=key, ChecksumMode="ENABLED")


def keys(client):
    return {found["Key"] for found in client.list_objects_v2(Bucket=BUCKET)["Contents"]}


def contents(client):
    return {key: client.get_object(Bucket=BUCKET, Key=key)["Body"].read() for key in keys(client) - {"empty/"}}


def versions(client):
    return [found["VersionId"] for found in client.list_object_versions(Bucket=BUCKET, Prefix="versions")["Versions"]]


def same(key, field):
    """Whether a field has arrived. The old object must have it."""
    return head(old, key)[field] == head(new, key).get(field)


def has_old_time():
    mtime = float(head(new, "rich")["Metadata"].get("mtime", 0))
    return int(mtime) == head(old, "rich")["LastModified"].timestamp()


def listed_time(client):
    return client.list_objects_v2(Bucket=BUCKET, Prefix="rich")["Contents"][0]["LastModified"]


def check(program):
    """Compares what has arrived with what the program should bring."""
    arrived = {
        "bytes": contents(old) == contents(new),
        "headers": all(same("rich", field) for field in HEADERS),
        "metadata": head(new, "rich")["Metadata"].get("colour") == "red",
        "tags": new.get_object_tagging(Bucket=BUCKET, Key="rich")["TagSet"] == [{"Key": "a", "Value": "b"}],
        "folder marker": "empty/" in keys(new),
        "file date": has_old_time(),
        "LastModified": listed_time(old) == listed_time(new),
        "ETag": same("rich", "ETag"),
        "multipart ETag": same("large", "ETag"),
        "checksum": same("rich", "ChecksumSHA256"),
        "Expires": same("rich", "Expires"),
        "storage class": same("rich", "StorageClass"),
        "earlier versions": len(versions(new)) > 1 or versions(new)[0] in versions(old),
    }
    found = {name for name, has_arrived in arrived.items() if has_arrived}
    if found != ARRIVES[program]:
        sys.exit(f"{program} brought {sorted(found)}, but should bring {sorted(ARRIVES[program])}")


{"fill": fill, "change": change, "check": check}[sys.argv[1]](*sys.argv[2:])
