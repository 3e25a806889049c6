package dev.tasuki.catalogue.slack;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code slack.open-channel}: creates the named channel, or reuses it if it exists. Existing
 * members stay.
 */
public final class OpenChannel {
  /** Approval fact: the Slack users who are let in. */
  public static final String INVITED = "invited";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("slack.open-channel", Input.class, Output.class)
          .summary("Opens a Slack channel for an incident and invites responders.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("A channel stays; it changes no system.")
          .permissions(
              List.of(
                  new Permission.SlackScope("channels:manage"),
                  new Permission.SlackScope("groups:write"),
                  new Permission.SlackScope("channels:read"),
                  new Permission.SlackScope("groups:read")))
          .approvalRestsOn(INVITED)
          .manual("Open the channel ${input.name} in Slack")
          .build();

  private OpenChannel() {}

  public record Input(
      @Describe(value = "Its name.", example = "inc-2026-0142")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9_]{0,78}")
          String name,
      @Describe(value = "Only invited users see it.", example = "true") @Preset("false")
          boolean restricted,
      @Describe(
              value = "Persons and groups of tasuki.yml.",
              example = "[ \"@sre-oncall\", hanako ]")
          @Preset("[]")
          @Bounds(max = "50")
          List<String> invite,
      @Describe(
              value = "What it is about; empty for nothing.",
              example = "INC-2026-0142: checkout fails")
          @Preset("")
          @Bounds(max = "250")
          String topic) {
    public Input {
      invite = List.copyOf(invite);
    }
  }

  @TypeName("slack.OpenChannel.Output")
  public record Output(
      @Describe(value = "False if it was there and nobody was invited.", example = "true")
          boolean changed,
      @Describe(value = "Its id.", example = "C012AB3CD") @Bounds(max = "64") String channel,
      @Describe(
              value = "Where it is shown.",
              example = "https://slack.com/app_redirect?channel=C012AB3CD")
          @Bounds(max = "2000")
          String url,
      @Describe(
              value = "Persons who have no Slack user, or whom Slack would not let in.",
              example = "[ hanako ]")
          @Bounds(max = "100")
          List<String> notInvited) {
    public Output {
      notInvited = List.copyOf(notInvited);
    }
  }
}
