package dev.tasuki.protocol.notice;

import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * A notice for the owner of a runbook, in one chat. Each chat gets a notice of its own, so one that
 * is down neither delays the others nor makes them get it twice.
 *
 * @param webhook the name of a system; absent for Slack
 * @param target with the runbook, it chooses the Slack channel
 * @param mention the groups to mention in Slack
 * @param link the page of the run that it is about
 */
public record OwnerNotice(
    Optional<String> webhook,
    Target target,
    List<String> mention,
    Text title,
    List<Text> lines,
    Optional<String> link) {
  public OwnerNotice {
    mention = List.copyOf(mention);
    lines = List.copyOf(lines);
  }
}
