import type { Evidence, Mistake } from '#mistake';

const takesTooMuch = ({ rows }: Evidence): boolean => rows({ kind: 'attacker-too-strong' }).length > 0;

const forges = ({ rows, broke }: Evidence): boolean =>
  broke('UNFORGED') || rows({ kind: 'forged-signature' }).length > 0;

export const mistake: Mistake = {
  id: 'L16-SUPER-ADVERSARY',
  title: 'the attack needs more than one liar with its own messages',
  symptom:
    'Something breaks, but proves nothing: two of three servers are faulty, or the attack makes a correct server crash or speak, or it forges a signature.',
  why: 'It is easy to break everything from outside, when you control all messages. The model gives the attacker less.',
  fix: 'One server of three is faulty. It may say anything in its own name, with its own signature, and the network may delay and lose messages. Nothing else is allowed.',
  hints: [
    'Go through your attack: who sends each message, and whose key signs it? How many servers do something that their program wouldn’t?',
    'Of n servers at most f are faulty, and a traitor can say anything, but only in its own name: it can’t forge signatures, and a receiver knows who sent a message (Lamport, Shostak & Pease 1982, §3, A2; §4, A4).',
    'Put one name into `faulty`, and `inject` only from that server. In a shell, send what `lies` gives you as it is: it is already signed, and if you change its signer or its fields, the signature no longer fits.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §3, §4',
  affects: ['attack', 'byzantine.hears'],
  signals: [
    { kind: 'test', weight: 4, says: 'the attack takes more than one faulty server can do', seen: takesTooMuch },
    { kind: 'test', weight: 4, says: 'a signature is forged', seen: forges },
  ],
};
