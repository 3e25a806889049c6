package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;

/**
 * {@code phone.call}: the fallback where nobody acknowledges a page. After a lost attempt the call
 * is followed by its id; where that was lost too, a person is asked.
 */
public final class CallPhone {
  /** Approval fact: the number that is called. */
  public static final String NUMBER = "number";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("phone.call", Input.class, Output.class)
          .summary("Phones a user and reads out a message.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.PROBE)
          .timing(
              Timing.ofChange(TargetKind.NONE)
                  .lasting(Duration.ofMinutes(5), Duration.ofMinutes(15)))
          .needsNoUndo("A phone call cannot be taken back; it changes no system.")
          .integration("telephony: place calls")
          .approvalRestsOn(NUMBER)
          .manual("Call ${input.person}: ${input.message}")
          .build();

  private CallPhone() {}

  public record Input(
      @Describe(value = "A person of tasuki.yml.", example = "hanako")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9._]{0,62}")
          String person,
      @Describe(
              value = "What is read out.",
              example = "Incident 142: checkout fails for most users.")
          @Bounds(min = "1", max = "500")
          String message,
      @Describe(
              value = "A system of tasuki.yml; left out, the one that serves the target.",
              example = "twilio")
          @Preset("")
          @Bounds(max = "63")
          String system) {}

  @TypeName("people.CallPhone.Output")
  public record Output(
      @Describe(value = "Somebody or something took the call.", example = "true") boolean answered,
      @Describe(value = "The person pressed the key that says so.", example = "true")
          boolean acknowledged) {}
}
