package dev.tasuki.sdk.testing;

import static dev.tasuki.sdk.testing.Credit.balance;
import static dev.tasuki.sdk.testing.Credit.book;
import static dev.tasuki.sdk.testing.Credit.booking;
import static dev.tasuki.sdk.testing.Credit.exchange;
import static dev.tasuki.sdk.testing.Credit.findReceipt;
import static dev.tasuki.sdk.testing.Credit.output;
import static dev.tasuki.sdk.testing.Credit.showBalance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.testing.Credit.Body;
import dev.tasuki.sdk.testing.Credit.Input;
import dev.tasuki.sdk.testing.Credit.Output;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Where a test shows no healthy twin, that is the unmodified {@link Credit}. */
final class InterruptionsTest {
  private static final FakeLedger LEDGER = new FakeLedger();
  private static final TestContext CONTEXT = new TestContext().withSetting("url", LEDGER.url());
  private static final Body<Probe<Output>> ASK = c -> Probe.cannotTell("Check the ledger.");

  @AfterAll
  static void stop() {
    LEDGER.close();
  }

  @Test
  void aHealthyChangeAndItsUndoSurviveEveryInterruption() {
    assertThat(kit(Credit.WithUndo::new).verify())
        .hasSize(22)
        .contains(
            "ledger.lend, when the worker dies before POST /add (point 2): repeated, with one effect",
            "ledger.lend, when the worker dies after POST /add (point 2): the probe found the change",
            "ledger.lend, when the client times out, and later the target receives POST /add (point 2): the probe found the change",
            "ledger.restore, when the answer is lost after POST /set (point 2): repeated, with one effect");
  }

  @Test
  void aChangeThatCannotBeProbedEndsInAQuestion() {
    assertThat(kit(new Credit().probing(ASK)).verify().stream().skip(1))
        .isNotEmpty()
        .allMatch(line -> line.contains("a responder is asked"));
  }

  @Test
  void aProbeMustNotLieEitherWay() {
    fails(
        new Credit().probing(c -> Probe.didNotHappen()),
        "dies after POST /add",
        "apply it twice",
        "target now:       105");
    fails(new Credit().probing(c -> Probe.happened(output(c, "r"))), "happened, but it did not");
  }

  @Test
  void aProbeMustNotTakeAFailedReadForAnAnswer() {
    fails(
        new Credit()
            .probing(
                c -> findReceipt(c).output().map(Probe::happened).orElseGet(Probe::didNotHappen)),
        "If its request GET /test-token fails");
  }

  @Test
  void aProbeCannotRelyOnTheMemoryOfADeadWorker() {
    fails(
        kit(() -> {
          List<Output> memory = new ArrayList<>();
          return new Credit()
              .applying(c -> {
                memory.add(output(c, LEDGER.add(5, "")));
                return memory.get(0);
              })
              .probing(
                  c -> memory.isEmpty() ? Probe.didNotHappen() : Probe.happened(memory.get(0)));
        }),
        "did not happen, but the target has changed");
  }

  @Test
  void aRecoveredOutputMustBeTheLostOne() {
    fails(
        new Credit()
            .probing(c ->
                balance(c) == 100
                    ? Probe.didNotHappen()
                    : Probe.happened(new Output(balance(c), "r"))),
        "wrong output for [previous]");
    Credit invents =
        new Credit()
            .probing(
                c -> balance(c) == 100 ? Probe.didNotHappen() : Probe.happened(output(c, "r")));
    fails(invents, "wrong output for [receipt]");
    kit(invents).ignoreOutput("receipt").verify();
  }

  @Test
  void anIdempotentChangeHasOneEffectAndOneOutput() {
    fails(new Credit.Idempotent(), "idempotent", "happened twice");
    fails(
        new Credit.Idempotent()
            .applying(c -> new Output(balance(c), book(c, "/set", 105).receipt())),
        "The repeat gave a wrong output for [previous]");
    var sets =
        kit(new Credit.Idempotent().applying(c -> book(c, "/set", 105))).ignoreOutput("receipt");
    sets.verify();
    fails(sets.changes(LEDGER::writes), "happened twice", "105 (changes: 2)");
  }

  @Test
  void aTokenMustBeRecognisedByTheTarget() {
    fails(new Credit.WithToken(), "context.token()", "happened twice");
    kit(new Credit.WithToken().applying(c -> book(c, "/once", 5))).changes(LEDGER::writes).verify();
  }

  @Test
  void aRepeatWithChangedFactsNeedsAProbeOrANewApproval() {
    Credit change = new Credit.WithToken().applying(c -> book(c, "/once", 5));
    String killed = "ledger.once, when the worker dies after POST /once (point 2): ";
    assertThat(kit(change).verify()).contains(killed + "the probe found the change");
    assertThat(kit(change.probing(ASK)).verify())
        .contains(killed + "approvers are asked again, because the facts [balance] have changed");
  }

  @Test
  void aChangeMustNotRetryWithoutAToken() {
    fails(recovering("/add", c -> book(c, "/add", 5)), "the answer is lost", "happened twice");
    kit(recovering("/once", c -> book(c, "/once", 5))).verify();
  }

  @Test
  void aCheckBeforeARetryMustWaitForALateRequest() {
    Body<Output> checked = c -> balance(c) == 100 ? book(c, "/add", 5) : output(c, "r");
    fails(recovering("/add", checked), "later the target receives", "happened twice");
    kit(recovering(
            "/add",
            c -> {
              c.sleep(Duration.ofSeconds(10));
              return checked.run(c);
            }))
        .verify();
  }

  @Test
  void aFailureMustNotBeReportedAsSuccess() {
    fails(recovering("/add", c -> output(c, "r")), "never receives", "nothing happened");
    fails(
        new Credit().applying(c -> output(c, exchange(c, booking(c, "/add", 5, c.token())).body())),
        "503",
        "nothing happened");
  }

  @Test
  void aClaimThatNothingChangedMustBeTrue() {
    fails(new Credit().applying(c -> c.unchanged(book(c, "/add", 5))), "reported unchanged");
    fails(
        recovering(
            "/add",
            c -> {
              throw new Refusal("The ledger is down.");
            }),
        "the answer is lost",
        "threw a Refusal");
    Credit checksFirst =
        new Credit()
            .applying(c -> {
              if (exchange(c, Credit.request(c, "/balance")).statusCode() != 200) {
                throw new Refusal("The ledger is down.");
              }
              return book(c, "/add", 5);
            });
    assertThat(kit(checksFirst).verify())
        .anyMatch(line -> line.endsWith("refused, and nothing changed"));
  }

  @Test
  void anOutputHoldsNoNull() {
    record Raw(Json body) {}
    assertThat(TestedChange.stored(new Raw(Json.parse("[null]")))).hasToString("{\"body\":[null]}");
    assertThatThrownBy(() -> TestedChange.stored(new Raw(Json.of(null))))
        .hasMessageContaining("Use Optional");
    assertThatThrownBy(() -> TestedChange.stored(null)).hasMessageContaining("returned null");
  }

  @Test
  void onlyApplyMayChangeSomething() {
    fails(new Credit().previewing(c -> Preview.of(LEDGER.add(1, ""))), "The preview changed");
    fails(new Credit().probing(c -> Probe.happened(book(c, "/once", 5))), "The probe changed");
  }

  @Test
  void theFactsOfAnApprovalMustExistAndBeStable() {
    Body<Preview> noisy = c -> showBalance(c).fact("at", System.nanoTime());
    fails(new Credit().previewing(noisy), "The facts [at] differ");
    kit(new Credit.OneFact().previewing(noisy)).verify();
    fails(
        new Credit.OneFact().previewing(c -> Preview.of("Credits.")), "names the facts [balance]");
  }

  @Test
  void anUndoMustRestoreTheStateAndHappenOnce() {
    fails(undoing(-4), "does not restore", "after the undo:    101");
    fails(undoing(-5), "ledger.restore, when", "happened twice");
  }

  @Test
  void aPartialChangeWithAnOwnClientIsNotAMissingOne() {
    Credit twoParts =
        new Credit()
            .applying(c -> {
              LEDGER.add(2, "first");
              c.fence();
              return output(c, LEDGER.add(3, c.token()));
            });
    fails(twoParts, "dies before fence()", "For a partial change");
    kit(twoParts.probing(c -> balance(c) == 102 ? ASK.run(c) : findReceipt(c))).verify();
  }

  @Test
  void aFailedFenceMustStopAnOwnClient() {
    fails(
        new Credit()
            .applying(c -> {
              try {
                c.fence();
              } catch (RuntimeException ignored) {
                // This is the fault.
              }
              return output(c, LEDGER.add(5, c.token()));
            }),
        "stops the attempt at fence()",
        "after its attempt had ended");
  }

  @Test
  void theRetryOfAnOwnClientIsFoundThroughItsFake() {
    Body<Output> once =
        c -> output(c, CONTEXT.interruptible("credit", () -> LEDGER.add(5, c.token())));
    kit(new Credit().applying(once)).verify();
    fails(
        new Credit()
            .applying(c -> {
              try {
                return once.run(c);
              } catch (IOException e) {
                return once.run(c);
              }
            }),
        "the answer is lost after credit",
        "happened twice");
  }

  @Test
  void waitsAreInterruptedAndMustFitIntoTheTimeout() {
    Function<Integer, Credit> waiting =
        seconds ->
            new Credit()
                .applying(c -> {
                  Output output = book(c, "/add", 5);
                  c.progress("Booked.");
                  c.sleep(Duration.ofSeconds(seconds));
                  return output;
                });
    fails(waiting.apply(46), "timeout of 45s");
    assertThat(String.join("\n", kit(waiting.apply(40)).verify()))
        .contains("dies before progress(\"Booked.\")", "stops the attempt at sleep()");
  }

  @Test
  void aTestThatCouldNotFailIsRefused() {
    fails(kit(Credit::new).state(() -> 0), "would prove nothing");
    fails(
        kit(Credit.WithUndo::new).state(() -> 0).changes(LEDGER::writes),
        "cannot tell whether ledger.restore restores");
    fails(kit(Credit::new).reset(() -> {}), "Two undisturbed runs differ");
    fails(kit(Credit::new).context(new TestContext()), "Call withSetting(\"url\", ...)");
    assertThatThrownBy(Interruptions.of(Credit::new, new Input())::verify)
        .hasMessageContaining("Call reset(...) and state(...)");
  }

  @Test
  void aReadGetsItsSecretsAndAnErrorThatQuotesNone() throws Exception {
    TestContext context =
        new TestContext().withSetting("url", LEDGER.url()).withSecret("key", "s3cret");
    LEDGER.reset();

    assertThat(balance(context)).isEqualTo(100);
    assertThatThrownBy(
            () -> context.send(Credit.request(context, "/" + context.secret("secret:ledger/key"))))
        .isInstanceOf(IOException.class)
        .hasMessage("127.0.0.1 answered GET with HTTP 404.");
  }

  private static Credit recovering(String path, Body<Output> afterFailure) {
    return new Credit()
        .applying(c -> {
          try {
            return book(c, path, 5);
          } catch (Exception e) {
            return afterFailure.run(c);
          }
        });
  }

  private static Interruptions<Input, Output> undoing(long amount) {
    return kit(Credit.WithUndo::new)
        .undo(() ->
            new Credit.Restore() {
              @Override
              public Input apply(Credit.Back input, Context context) throws Exception {
                return super.apply(new Credit.Back(amount, "/add"), context);
              }
            });
  }

  private static Interruptions<Input, Output> kit(Credit change) {
    return kit(() -> change);
  }

  private static Interruptions<Input, Output> kit(Supplier<Credit> change) {
    return Interruptions.of(change, new Input())
        .context(CONTEXT)
        .reset(LEDGER::reset)
        .state(LEDGER::balance);
  }

  private static void fails(Credit change, String... parts) {
    fails(kit(change), parts);
  }

  private static void fails(Interruptions<Input, Output> kit, String... parts) {
    assertThatThrownBy(kit::verify)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(parts);
  }
}
