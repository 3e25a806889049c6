package dev.tasuki.catalogue.systems;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.slack.PostMessage;
import java.util.List;

/**
 * {@code people.notify}: posts one Slack message that mentions each user before the text in their
 * language from tasuki.yml. After a lost attempt it searches for the message, like {@link
 * PostMessage}.
 */
public final class SendNotification {
  public static final ActionContract<Input, PostMessage.Output> CONTRACT =
      ActionContract.change("people.notify", Input.class, PostMessage.Output.class)
          .summary("Notifies users in Slack, each in their own language.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.PROBE)
          .timing(PostMessage.CONTRACT.timing())
          .inverse(PostMessage.CONTRACT.inverse())
          .permissions(PostMessage.CONTRACT.permissions())
          .approvalRestsOn(PostMessage.CHANNEL)
          .manual("Tell ${input.to.join(\", \")}: ${input.text}")
          .build();

  private SendNotification() {}

  public record Input(
      @Describe(
              value = "Persons and groups of tasuki.yml.",
              example = "[ \"@sre-oncall\", hanako ]")
          @Bounds(min = "1", max = "50")
          List<String> to,
      @Describe(value = "The text; plain.", example = "Checkout works again.")
          @Bounds(min = "1", max = "1500")
          String text,
      @Describe(
              value = "The text for those who read Japanese; left out, they get `text`.",
              example = "決済は復旧しました。")
          @Preset("")
          @Bounds(max = "1500")
          String ja,
      @SameAs(PostMessage.Input.class) String channel) {
    public Input {
      to = List.copyOf(to);
    }
  }
}
