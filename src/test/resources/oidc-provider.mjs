// A real OpenID Connect provider for the tests. Arguments: the folder with node_modules, the port, the redirect URIs.
// Its form takes any name. PUT /test replaces members of `test`: the people, and the faults that a test wants.

import { generateKeyPairSync } from 'node:crypto';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { json, text } from 'node:stream/consumers';

const [folder, port, ...redirectUris] = process.argv.slice(2);
const load = (name) => import(createRequire(`${folder}/`).resolve(name));
const [{ default: Provider }, { SignJWT, UnsecuredJWT, decodeJwt }] =
  await Promise.all([load('oidc-provider'), load('jose')]);
const [key, otherKey] = [1, 2].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey);

/** idToken and userInfo replace claims; signature is other-key, secret or none; fault is down or endless. */
const test = { people: {}, idToken: null, userInfo: null, signature: null, fault: null };

const provider = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id: 'drive', client_secret: 'the secret of the drive: 100% +/=', redirect_uris: redirectUris,
    id_token_signed_response_alg: 'ES256' }],
  jwks: { keys: [{ ...key.export({ format: 'jwk' }), kid: 'key' }] },
  claims: { profile: ['name', 'preferred_username', 'groups'], email: ['email', 'email_verified'] },
  features: { devInteractions: { enabled: false } },
  pkce: { required: () => true },
  findAccount: (context, sub) => ({ accountId: sub, claims: () => ({ sub, ...test.people[sub] }) }),
  renderError: (context, { error }) => Object.assign(context, { body: error }),
});

function sign(claims) {
  const signed = (alg, secret) => new SignJWT(claims).setProtectedHeader({ alg, kid: 'key' }).sign(secret);
  return test.signature === 'none' ? new UnsecuredJWT(claims).encode()
    : test.signature === 'secret' ? signed('HS256', Buffer.from('the secret of the drive: 100% +/='))
      : signed('ES256', test.signature === 'other-key' ? otherKey : key);
}

provider.use(async (context, next) => {
  await next();
  if (context.body?.id_token && (test.idToken || test.signature)) {
    context.body.id_token = await sign({ ...decodeJwt(context.body.id_token), ...test.idToken });
  } else if (context.oidc?.route === 'userinfo') {
    Object.assign(context.body, test.userInfo);
  }
});

async function interact(request, response) {
  if (request.method === 'GET') {
    response.setHeader('Content-Type', 'text/html');
    response.end('<!doctype html><link rel="icon" href="data:,"><form method="post"><input name="login"></form>');
    return;
  }
  const accountId = new URLSearchParams(await text(request)).get('login');
  const grant = new provider.Grant({ accountId, clientId: 'drive' });
  grant.addOIDCScope('openid profile email');
  await provider.interactionFinished(request, response,
    accountId ? { login: { accountId }, consent: { grantId: await grant.save() } } : { error: 'access_denied' });
}

const answer = provider.callback();
// Node would close a connection after five idle seconds, perhaps just when a test sends a POST, which is not repeated.
createServer({ keepAliveTimeout: 0 }, async (request, response) => {
  if (request.url === '/test') {
    const { people, ...faults } = await json(request);
    Object.assign(test, faults, { people: { ...test.people, ...people } });
    response.end();
  } else if (test.fault === 'down') {
    request.socket.destroy();
  } else if (test.fault === 'endless') {
    response.on('drain', () => response.write(' '.repeat(1 << 20))).write(' '.repeat(1 << 20));
  } else {
    await (request.url.startsWith('/interaction/') ? interact : answer)(request, response);
  }
}).listen(port, '127.0.0.1', () => console.log('ready'));
process.stdin.on('end', process.exit).resume(); // ends with the test's JVM
