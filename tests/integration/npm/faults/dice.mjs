// Random choices that a seed repeats.
import {createHash} from 'node:crypto';

export class Dice {
  #rolls = 0;

  constructor(seed) {
    this.seed = seed;
  }

  /// A whole number from `least` to `most`, both included.
  between(least, most) {
    return least + createHash('sha256').update(`${this.seed}/${this.#rolls++}`).digest().readUInt32BE() % (most - least + 1);
  }

  shuffled(items) {
    const left = [...items];
    return items.map(() => left.splice(this.between(0, left.length - 1), 1)[0]);
  }

  /// `count` items, in which none repeats before all have had their turn.
  deal(items, count) {
    const dealt = [];
    while (dealt.length < count) dealt.push(...this.shuffled(items));
    return dealt.slice(0, count);
  }
}
