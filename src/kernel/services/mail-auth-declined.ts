/** A mail client closed its connection when an SMTP stub offered AUTH. The test can start again without that offer. */
import { FailureError } from '../failure.ts';

export class MailAuthDeclined extends FailureError {
  readonly stub: string;

  constructor(stub: string) {
    super({
      code: 'program/not_started',
      message: 'the mail client closed its connection at the offer of AUTH, as one without credentials does',
      path: `field stubs.${stub}.auth`,
      nextStep: 'Add auth: false to that stub, or give the client any credentials.',
    });
    this.stub = stub;
  }
}
