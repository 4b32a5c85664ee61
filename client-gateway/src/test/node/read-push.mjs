// Decrypts the pushes in the file $PUSHES, one on each line in Base64, as the browser of RFC 8291's example would.
import { createECDH } from 'node:crypto';
import { readFileSync } from 'node:fs';
import ece from 'http_ece';

const privateKey = createECDH('prime256v1');
privateKey.setPrivateKey(Buffer.from('q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94', 'base64url'));
for (const line of readFileSync(process.env.PUSHES, 'utf8').trim().split('\n')) {
  const options = { version: 'aes128gcm', privateKey, authSecret: 'BTBZMqHH6r4Tts7J_aSIgg' };
  console.log(ece.decrypt(Buffer.from(line, 'base64'), options).toString('utf8'));
}
