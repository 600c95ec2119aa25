// Writes the request bodies of the batch routes and reads their results, in BSON (bsonspec.org, 1.1). The bytes of a
// chunk are never copied here.

import { dotNet } from './chunk-id.js';

const BINARY = 0x05;
const LENGTH_BYTES = 4;
const utf8 = new TextEncoder();
const text = new TextDecoder();

/** Encodes a store request, {Data: bytes}, as a list of byte arrays. */
export function storeRequest(data) {
  const name = utf8.encode('Data\0');
  const head = new Uint8Array(LENGTH_BYTES + 1 + name.length + LENGTH_BYTES + 1);
  const view = new DataView(head.buffer);
  view.setInt32(0, head.length + data.length + 1, true);
  head[4] = BINARY;
  head.set(name, 5);
  view.setInt32(5 + name.length, data.length, true);
  return [head, data, new Uint8Array(1)];
}

/** Encodes a retrieve or renew request: {Id: GUID}. */
export function idRequest(id) {
  const body = new Uint8Array(30);
  body[0] = body.length;
  body[4] = BINARY;
  body.set(utf8.encode('Id\0'), 5);
  body[8] = id.length;
  body[12] = 4; // the subtype of GUIDs
  body.set(dotNet(id), 13);
  return body;
}

/** Parses the documents of a response. Member names are lower-cased; binary values are views into the response. */
export function readDocuments(response) {
  const view = new DataView(response.buffer, response.byteOffset, response.byteLength);
  const documents = [];
  for (let at = 0; at < response.length; at += view.getInt32(at, true)) {
    if (view.getInt32(at, true) < 5 || at + view.getInt32(at, true) > response.length) {
      throw new RangeError('the response contains an incomplete BSON document');
    }
    documents.push(readDocument(response, view, at));
  }
  return documents;
}

function readDocument(bytes, view, from) {
  const document = {};
  let at = from + LENGTH_BYTES;
  while (bytes[at] !== 0) {
    const type = bytes[at];
    const end = bytes.indexOf(0, at + 1);
    const name = text.decode(bytes.subarray(at + 1, end)).toLowerCase();
    at = end + 1;
    switch (type) {
      case 0x01: // double
        document[name] = view.getFloat64(at, true);
        at += 8;
        break;
      case 0x02: // string
        document[name] = text.decode(bytes.subarray(at + 4, at + 4 + view.getInt32(at, true) - 1));
        at += 4 + view.getInt32(at, true);
        break;
      case 0x03: // document
      case 0x04: { // array: a document whose names are indexes
        const members = readDocument(bytes, view, at);
        document[name] = type === 0x04 ? Object.values(members) : members;
        at += view.getInt32(at, true);
        break;
      }
      case BINARY:
        document[name] = bytes.subarray(at + 5, at + 5 + view.getInt32(at, true));
        at += 5 + view.getInt32(at, true);
        break;
      case 0x08: // boolean
        document[name] = bytes[at++] === 1;
        break;
      case 0x09: // instant
      case 0x12: // int64
        document[name] = Number(view.getBigInt64(at, true));
        at += 8;
        break;
      case 0x0a: // null
        document[name] = null;
        break;
      case 0x10: // int32
        document[name] = view.getInt32(at, true);
        at += 4;
        break;
      default:
        throw new RangeError(`the response contains the unexpected BSON type ${type}`);
    }
  }
  return document;
}
