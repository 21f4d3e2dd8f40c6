/**
 * Checks states and steps as an explorer visits them, and records the first violation of each property and the first
 * example of each `sometimes` property. `Location` identifies a state so that the explorer can reconstruct its path.
 */
import type { PropertyOf, SystemProperty, TransitionSystem } from '../transition-system.ts';

/** A violation in the state at `location`, or by an action taken from that state. */
export interface Violation<Location> {
  readonly property: string;
  readonly location: Location;
  readonly message: string;
  /** The violating action, for a step property. */
  readonly lastAction?: number;
}

export class PropertyChecker<Location> {
  readonly violations: Violation<Location>[] = [];
  /** The first example of each reached `sometimes` property, by name. */
  readonly reached = new Map<string, Location>();
  private readonly system: TransitionSystem;
  private always: readonly PropertyOf<'always'>[];
  private alwaysStep: readonly PropertyOf<'always_step'>[];
  private sometimes: readonly PropertyOf<'sometimes'>[];
  private deadlockFree: readonly PropertyOf<'deadlock_free'>[];
  /** Whether any property can be skipped in an already checked state. */
  private readonly canSkipChecked: boolean;

  constructor(system: TransitionSystem) {
    this.system = system;
    this.always = propertiesOf(system, 'always');
    this.alwaysStep = propertiesOf(system, 'always_step');
    this.sometimes = propertiesOf(system, 'sometimes');
    this.deadlockFree = propertiesOf(system, 'deadlock_free');
    this.canSkipChecked = [...this.always, ...this.sometimes].some(({ readsFullState }) => readsFullState !== true);
  }

  get checksSteps(): boolean {
    return this.alwaysStep.length > 0;
  }

  /** Checks a newly discovered state. */
  checkState(words: Int32Array, at: number, location: Location): void {
    const isAlreadyChecked = this.canSkipChecked && this.system.isAlreadyChecked?.(words, at) === true;
    for (const property of this.always) {
      if ((isAlreadyChecked && property.readsFullState !== true) || property.holds(words, at)) continue;
      const message = property.describeViolation?.(words, at) ?? property.statement;
      this.addViolation({ property: property.name, location, message });
    }
    for (const property of this.sometimes) {
      if ((isAlreadyChecked && property.readsFullState !== true) || !property.reached(words, at)) continue;
      this.reached.set(property.name, location);
      this.sometimes = this.sometimes.filter((each) => each !== property);
    }
  }

  /** Checks a step from the state at `location`, even if its target was already visited. */
  checkStep(words: Int32Array, at: number, action: number, next: Int32Array, nextAt: number, location: Location): void {
    for (const property of this.alwaysStep) {
      if (property.holds(words, at, action, next, nextAt)) continue;
      const message = property.describeViolation?.(words, at, action, next, nextAt) ?? property.statement;
      this.addViolation({ property: property.name, location, message, lastAction: action });
    }
  }

  /** Checks a state without successors. */
  checkDeadlock(words: Int32Array, at: number, location: Location): void {
    for (const property of this.deadlockFree) {
      if (property.mayTerminate(words, at)) continue;
      this.addViolation({ property: property.name, location, message: 'no action is enabled' });
    }
  }

  /** Restores the results saved in a checkpoint. */
  restore(violations: readonly Violation<Location>[], reached: readonly (readonly [string, Location])[]): void {
    for (const violation of violations) this.addViolation(violation);
    for (const [name, location] of reached) {
      this.reached.set(name, location);
      this.sometimes = this.sometimes.filter((each) => each.name !== name);
    }
  }

  private addViolation(violation: Violation<Location>): void {
    this.violations.push(violation);
    // Report each property once: later violations usually follow from the first.
    const isOther = ({ name }: SystemProperty): boolean => name !== violation.property;
    this.always = this.always.filter(isOther);
    this.alwaysStep = this.alwaysStep.filter(isOther);
    this.deadlockFree = this.deadlockFree.filter(isOther);
  }
}

function propertiesOf<Kind extends SystemProperty['kind']>(
  { properties }: TransitionSystem,
  kind: Kind,
): PropertyOf<Kind>[] {
  return properties.filter((property): property is PropertyOf<Kind> => property.kind === kind);
}
