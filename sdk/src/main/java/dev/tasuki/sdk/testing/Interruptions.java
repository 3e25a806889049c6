package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.testing.ChangeVerifier.Trial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Interrupts a change and its undo at each point, recovers as Tasuki does, and fails if the change
 * happens twice or is reported wrongly. It makes the change dozens of times, so use a fake target.
 *
 * <pre>{@code
 * Interruptions.of(SetFlag::new, new SetFlag.Input("checkout", true))
 *     .context(new TestContext().withSetting("url", fake.url()))
 *     .reset(fake::reset)
 *     .state(fake::flags)
 *     .verify();
 * }</pre>
 *
 * <h2>What goes wrong</h2>
 *
 * <ul>
 *   <li>The worker dies before and after {@code apply} and each request, and at each call of {@code
 *       fence}, {@code progress} and {@code sleep}.
 *   <li>The run stops the attempt at each fence and wait.
 *   <li>Each request is lost, loses its answer, arrives late, or gets a 5xx from a gateway.
 *   <li>Each request of the probe fails.
 * </ul>
 *
 * <p>The kit sees the requests that go through the context. If you use a client of your own, call
 * {@link TestContext#interruptible} in your fake.
 *
 * <h2>What must hold</h2>
 *
 * <ul>
 *   <li>After recovery, the target and the output are the same as after an undisturbed change.
 *   <li>The probe tells the truth, or says that it cannot tell.
 *   <li>A preview, a probe, a {@code Refusal} and {@code unchanged} leave the target as it was.
 *   <li>Two previews of the same target give the same facts.
 *   <li>The undo restores the state.
 * </ul>
 *
 * <p>A change without a probe passes, because Tasuki then asks a responder. The kit does not test
 * what happens if someone else changes the target at the same time.
 *
 * @param <I> the input of the change
 * @param <O> the output of the change
 */
public final class Interruptions<I extends Record, O extends Record> {
  private final Supplier<? extends Change<I, O>> change;
  private final I input;
  private final Set<String> ignored = new TreeSet<>();
  private TestContext context = new TestContext();
  private Optional<Setup> reset = Optional.empty();
  private Optional<Callable<?>> state = Optional.empty();
  private Optional<Callable<? extends Number>> changes = Optional.empty();
  private Optional<Supplier<? extends Change<?, ?>>> undo = Optional.empty();

  /** Code that prepares the target. */
  @FunctionalInterface
  public interface Setup {
    /** Prepares the target. An exception fails the test. */
    void run() throws Exception;
  }

  private Interruptions(Supplier<? extends Change<I, O>> change, I input) {
    this.change = change;
    this.input = input;
  }

  /**
   * Begins a test, which needs {@link #reset} and {@link #state}, and runs in {@link #verify}.
   *
   * @param change creates the action, as {@code SetFlag::new} does; each call gets a new instance
   */
  public static <I extends Record, O extends Record> Interruptions<I, O> of(
      Supplier<? extends Change<I, O>> change, I input) {
    return new Interruptions<>(change, input);
  }

  /** Gives the action its settings, secrets and clients. */
  public Interruptions<I, O> context(TestContext context) {
    this.context = context;
    return this;
  }

  /**
   * Says how to put the target into its first state before each case. It must also forget tokens.
   */
  public Interruptions<I, O> reset(Setup reset) {
    this.reset = Optional.of(reset);
    return this;
  }

  /**
   * Says how to read what the change alters and its undo restores. Leave out times, versions and
   * random IDs. If the target works in the background, wait here until it has finished.
   *
   * @param state returns any value that {@link Json#of} accepts
   */
  public Interruptions<I, O> state(Callable<?> state) {
    this.state = Optional.of(state);
    return this;
  }

  /**
   * Optionally says how to count effects that must not be repeated, but that the state does not
   * show, such as restarts. Do not count the harmless repeats of an idempotent change.
   */
  public Interruptions<I, O> changes(Callable<? extends Number> count) {
    this.changes = Optional.of(count);
    return this;
  }

  /** Optionally says how to create the undo, for example to give it a fake client. */
  public Interruptions<I, O> undo(Supplier<? extends Change<?, ?>> undo) {
    this.undo = Optional.of(undo);
    return this;
  }

  /** Names fields of the change's or the undo's output that may differ after recovery. */
  public Interruptions<I, O> ignoreOutput(String... fields) {
    ignored.addAll(List.of(fields));
    return this;
  }

  /**
   * Runs all cases.
   *
   * @return a line for each case that says how it ended; later releases can add cases and reword
   *     them
   * @throws AssertionError for the first case that fails, with what went wrong and what to do
   */
  public List<String> verify() {
    if (reset.isEmpty() || state.isEmpty()) {
      throw new IllegalStateException("Call reset(...) and state(...) before verify().");
    }
    ObservedTarget target = new ObservedTarget(reset.get(), state.get(), changes);
    Action declared = TestedChange.declarationOf(change.get().getClass());
    if (undo.isPresent() && !declared.undo().isInstance(undo.get().get())) {
      throw new IllegalStateException(
          "undo(...) must create the class that @Action names as the undo of "
              + declared.name()
              + ".");
    }
    ChangeVerifier<I, O> verifier =
        new ChangeVerifier<>(
            new TestedChange<I, O>(change, declared, () -> input, context.token(), context, target),
            target::reset,
            ignored);
    Trial done = verifier.undisturbed();
    List<String> lines = new ArrayList<>(verifier.verify(done));
    if (declared.undo() != void.class) {
      lines.addAll(verifyUndo(declared.undo(), verifier, done, target));
    }
    return List.copyOf(lines);
  }

  private List<String> verifyUndo(
      Class<?> type, ChangeVerifier<I, O> forward, Trial done, ObservedTarget target) {
    Action declared = TestedChange.declarationOf(type);
    if (done.end().state().equals(done.start().state())) {
      throw new AssertionError(
          "state(...) does not show the change, so the test cannot tell whether "
              + declared.name()
              + " restores it.");
    }
    // Each case makes the change anew, and its output can hold a new ID.
    AtomicReference<Json> output = new AtomicReference<>(done.output());
    String token =
        UUID.nameUUIDFromBytes(context.token().getBytes(StandardCharsets.UTF_8)).toString();
    ChangeVerifier<Record, Record> verifier =
        new ChangeVerifier<>(
            new TestedChange<Record, Record>(
                () -> newUndo(type),
                declared,
                () -> UndoInput.of(type, input, Objects.requireNonNull(output.get())),
                token,
                context,
                target),
            () -> output.set(forward.undisturbed().output()),
            ignored);
    Trial undone = verifier.undisturbed();
    if (!undone.end().state().equals(done.start().state())) {
      throw new AssertionError(
          "The undo "
              + declared.name()
              + " does not restore the target. If a difference is meant to remain, leave it out of state(...)."
              + "\n  before the change: "
              + done.start().state()
              + "\n  after the change:  "
              + done.end().state()
              + "\n  after the undo:    "
              + undone.end().state());
    }
    return verifier.verify(undone);
  }

  @SuppressWarnings("unchecked") // UndoInput makes the record that this class declares.
  private Change<Record, Record> newUndo(Class<?> type) {
    try {
      var constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Change<Record, Record>)
          (undo.isPresent() ? undo.get().get() : constructor.newInstance());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          type.getName() + " needs a working constructor without parameters.", e);
    }
  }
}
