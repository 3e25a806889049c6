package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code mail.send}: one plain mail. Nobody can look for a mail that may have been sent: after a
 * lost attempt a person is asked.
 */
public final class SendMail {
  /** Approval fact: the addresses that it goes to. */
  public static final String RECIPIENTS = "recipients";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("mail.send", Input.class, Output.class)
          .summary("Sends an email.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.ASK)
          .needsNoUndo("A message cannot be taken back; it changes no system.")
          .integration("mail: send as the address of tasuki.yml")
          .approvalRestsOn(RECIPIENTS)
          .manual("Mail to ${input.to.join(\", \")}: ${input.subject}")
          .build();

  private SendMail() {}

  public record Input(
      @Describe(
              value = "Persons or groups of tasuki.yml, or addresses in a domain that it allows.",
              example = "[ \"@csirt\", oncall@example.com ]")
          @Targets
          @Bounds(min = "1", max = "50")
          List<String> to,
      @Describe(value = "The subject.", example = "INC-2026-0142: checkout fails")
          @Bounds(min = "1", max = "250")
          String subject,
      @Describe(value = "The text; plain.", example = "We are investigating. Next update at 10:30.")
          @Bounds(min = "1", max = "20000")
          String body,
      @Describe(
              value = "A system of tasuki.yml; left out, the one that serves the target.",
              example = "relay")
          @Preset("")
          @Bounds(max = "63")
          String system) {
    public Input {
      to = List.copyOf(to);
    }
  }

  @TypeName("people.SendMail.Output")
  public record Output(
      @Describe(value = "The Message-ID it was sent under.", example = "<0197b2c4@example.com>")
          @Bounds(max = "250")
          String messageId,
      @Describe(
              value = "Persons who have no address in tasuki.yml, and got nothing.",
              example = "[ hanako ]")
          @Bounds(max = "100")
          List<String> withoutAddress) {
    public Output {
      withoutAddress = List.copyOf(withoutAddress);
    }
  }
}
