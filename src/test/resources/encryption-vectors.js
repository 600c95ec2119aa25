// Runs in a page: computes the vectors with the browser's code, and returns the names of the checks that fail.
const [json, done] = arguments;
(async () => {
  const vectors = JSON.parse(json);
  const { fromHex, toHex } = await import('/shared/hex.js');
  const { sha256 } = await import('/drive/crypto/sealer.js');
  const { spaceKey } = await import('/drive/crypto/space-key.js');
  const content = await import('/drive/crypto/content.js');
  const account = await import('/drive/crypto/account-key.js');
  const failed = [];
  const check = (name, actual, expected) => actual === expected || failed.push(`${name}: ${actual}`);
  const digest = async (blob) => toHex(await sha256(await blob.arrayBuffer()));
  const key = await spaceKey(fromHex(vectors.SpaceKey));
  const salt = fromHex(vectors.Salt);

  check('key id', key.id, vectors.KeyId);
  for (const { Plain, Stored } of vectors.Paths) {
    check('stored path', await key.encryptPath(Plain), Stored);
    check('plain path', await key.decryptPath(Stored), Plain);
  }
  for (const name of vectors.InvalidNames) {
    check('invalid name', await key.decryptPath(name), null);
  }
  for (const { Size, StoredSize, StoredSha256 } of vectors.Files) {
    const plain = new Blob([Uint8Array.from({ length: Size }, (_, index) => index % 251)]);
    const file = await content.encrypt(key, plain, fromHex(await digest(plain)), salt);
    const stored = await file.slice();
    const cuts = [0, 1, 96, 65_659, 65_660, 131_224, 300_000].map((cut) => Math.min(cut, StoredSize));
    const slices = await Promise.all(cuts.slice(1).map((cut, index) => file.slice(cuts[index], cut)));
    check(`size ${Size}`, [file.size, content.plainSize(StoredSize)].join(), [StoredSize, Size].join());
    check(`stored ${Size}`, await digest(stored), StoredSha256);
    check(`slices ${Size}`, await digest(new Blob(slices)), StoredSha256);
    check(`plain ${Size}`, await digest(await content.decrypt(key, stored.stream())), await digest(plain));
    const changes = [...cuts.filter((cut) => cut < StoredSize).map((cut) => [stored.slice(0, cut)]), [stored, 'x']];
    if (Size > 131_072) {
      changes.push([stored.slice(0, 96), stored.slice(65_660, 131_224), stored.slice(96, 65_660),
        stored.slice(131_224)]);
    }
    for (const parts of changes) {
      check(`changed ${Size}`, await content.decrypt(key, new Blob(parts).stream()).catch(() => null), null);
    }
  }

  const [sender, recipient] = [vectors.Sender, vectors.Recipient]
    .map((pair) => ({ privateKey: fromHex(pair.PrivateKey), publicKey: fromHex(pair.PublicKey) }));
  const envelope = fromHex(vectors.Envelope);
  check('fingerprint', await account.fingerprint(sender.publicKey), vectors.Sender.Fingerprint);
  check('password', toHex(await account.wrapPrivateKey(sender, account.password(vectors.Password), salt)),
    vectors.ByPassword);
  check('recovery key', toHex(await account.wrapPrivateKey(sender, account.recoveryKey(vectors.RecoveryKey), salt)),
    vectors.ByRecoveryKey);
  check('envelope', toHex(await account.wrapSpaceKey(sender, key, vectors.Space, recipient.publicKey, salt)),
    vectors.Envelope);
  check('opened envelope', (await account.openSpaceKey(recipient, vectors.Space, envelope)).id, vectors.KeyId);
  check('other space', await account.openSpaceKey(recipient, 'other', envelope), null);
  return failed;
})().then(done, (failure) => done([failure.stack]));
