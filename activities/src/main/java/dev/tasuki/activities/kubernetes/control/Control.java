package dev.tasuki.activities.kubernetes.control;

import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who controls a field.
 *
 * @param object the kind and name of what has the field
 * @param chain its controller, then that one's, and so on
 * @param sources where in Git the chain describes it, the nearest first
 * @param unlisted the kinds of controllers that the cluster has, and that may not be listed
 */
public record Control(
    String object, List<Controller> chain, List<GitSource> sources, List<String> unlisted) {
  public Control {
    unlisted = List.copyOf(unlisted);
    chain = List.copyOf(chain);
    sources = List.copyOf(sources);
  }

  /** Whether a change of the field would be set back without a new release. */
  public boolean reverts() {
    return !chain.isEmpty() && chain.getFirst().reverts();
  }

  /** What becomes of a change in the cluster, and where to make it; absent if it simply stays. */
  public Optional<Text> notice() {
    List<Text> parts = Stream.concat(noticeOfChain().stream(), doubt().stream()).toList();
    return parts.isEmpty() ? Optional.empty() : Optional.of(Text.join(" ", parts));
  }

  /** Which controllers could not be looked for; absent if the change is reverted anyway. */
  public Optional<Text> doubt() {
    return unlisted.isEmpty() || reverts()
        ? Optional.empty()
        : Optional.of(Text.of("control.unlisted", String.join(", ", unlisted), object));
  }

  /** The notice without the doubt. */
  public Optional<Text> noticeOfChain() {
    if (chain.isEmpty()) {
      return Optional.empty();
    }
    Controller first = chain.getFirst();
    if (first.tool() == Controller.Tool.HELM) {
      return Optional.of(Text.of("control.helm", first.name(), object));
    }
    if (first.reverts()) {
      return Optional.of(Text.join(" ", reverting(first), where()));
    }
    return first.deploys()
        ? Optional.of(
            Text.join(" ", Text.of("control.next-release", first.shown(), object), where()))
        : Optional.empty();
  }

  private Text reverting(Controller first) {
    if (!first.isRead()) {
      Text unread = Text.of("control.unread", first.shown(), object);
      return first.whyUnread().isEmpty() ? unread : Text.join(" ", unread, first.whyUnread());
    }
    return first.kind().equals(Controller.APPLICATION)
        ? Text.of("control.heals", first.shown(), object)
        : Text.of("control.reverts", first.shown(), object);
  }

  /** The place to edit. */
  public Text where() {
    List<Text> parts = new ArrayList<>();
    for (Controller controller : chain) {
      if (controller.deploys() || controller.tool() == Controller.Tool.HELM) {
        parts.add(origin(controller));
        break;
      }
      parts.add(
          parts.isEmpty() ? setting(controller) : Text.of("control.owned", controller.shown()));
    }
    return Text.join(" ", parts);
  }

  private static Text setting(Controller controller) {
    return switch (controller.tool()) {
      case AUTOSCALER ->
          Text.of("control.edit-fields", "spec.minReplicas, spec.maxReplicas", controller.shown());
      case KEDA ->
          Text.of(
              "control.edit-fields",
              "spec.minReplicaCount, spec.maxReplicaCount",
              controller.shown());
      case ARGOCD -> Text.of("control.edit-fields", "spec.template", controller.shown());
      default -> Text.of("control.edit", controller.shown());
    };
  }

  private Text origin(Controller deployer) {
    if (deployer.tool() == Controller.Tool.HELM) {
      return Text.of("control.in-chart", deployer.name());
    }
    List<Text> places =
        sources.stream()
            .filter(source -> source.deployer().equals(deployer))
            .map(GitSource::shown)
            .limit(3)
            .toList();
    return places.isEmpty()
        ? Text.of("control.in-source", deployer.shown())
        : Text.of("control.in-git", Text.join("; ", places));
  }

  /** For the controllers of an Application that would end a pause of its auto-sync. */
  public Text whyNoPause() {
    Controller above = chain.getFirst();
    return above.kind().equals(Controller.APPLICATION_SET)
        ? Text.of("control.no-pause-set", above.shown(), object)
        : Text.of("control.no-pause", above.shown(), object);
  }
}
