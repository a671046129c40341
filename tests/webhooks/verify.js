// Reads {secret, headers, body} from standard input, and prints whether the signature is valid.
const { Webhook, WebhookVerificationError } = require('standardwebhooks');

const { secret, headers, body } = JSON.parse(require('node:fs').readFileSync(0, 'utf8'));
try {
  new Webhook(secret).verify(body, headers);
  console.log('valid');
} catch (error) {
  if (!(error instanceof WebhookVerificationError)) throw error;
  console.log('invalid');
}
