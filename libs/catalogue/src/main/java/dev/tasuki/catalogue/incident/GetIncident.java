package dev.tasuki.catalogue.incident;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.List;

/** {@code incident.get}: a restricted incident is unknown to a run that does not belong to it. */
public final class GetIncident {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("incident.get", Input.class, Output.class)
          .summary("Reads the status of an incident, and what prevents closing it.")
          .integration("Tasuki: its incidents")
          .manual("tasuki incident show ${input.id}")
          .build();

  private GetIncident() {}

  public record Input(
      @Describe(value = "The id of the incident.", example = "INC-2026-0142")
          @Bounds(min = "1", max = "100")
          String id) {}

  @TypeName("incident.GetIncident.Output")
  public record Output(
      @Describe(value = "What is wrong.", example = "Checkout fails") @Bounds(max = "200")
          String title,
      @Describe(value = "The affected service; empty if unknown.", example = "checkout")
          @Bounds(max = "100")
          String service,
      @Describe(value = "`SEV1` to `SEV4`.", example = "SEV2") @Bounds(max = "4") String severity,
      @Describe(
              value =
                  "`investigating`, `identified`, `mitigating`, `monitoring`, `resolved` or `closed`.",
              example = "resolved")
          @Bounds(max = "16")
          String phase,
      @Describe(value = "When this phase began.", example = "2026-11-22T09:10:00Z")
          Instant phaseSince,
      @Describe(value = "When the problem was detected.", example = "2026-11-22T08:00:00Z")
          Instant detected,
      @Describe(
              value =
                  "The incident commander; until somebody acknowledges, whoever is being paged.",
              example = "hanako")
          @Bounds(max = "63")
          String commander,
      @Describe(value = "Whether only one group can see it.", example = "false") boolean restricted,
      @Describe(
              value =
                  "`en` or `ja`: the language of the installation, for texts that a runbook writes.",
              example = "ja")
          @Bounds(max = "2")
          String language,
      @Describe(
              value = "Address of its ticket; empty for none.",
              example = "https://tracker.example.com/browse/OPS-12")
          @Bounds(max = "2000")
          String ticket,
      @Describe(
              value =
                  "The project for its tickets, `incidents.tickets` of tasuki.yml; empty for none, and if it is restricted or a drill.",
              example = "ops")
          @Bounds(max = "63")
          String project,
      @Describe(value = "Ids of its last 100 runs.", example = "[ \"node-replace:prod-a:5f0c\" ]")
          @Bounds(max = "100")
          List<String> runs,
      @Describe(
              value = "The clusters and accounts that its runs changed something on.",
              example = "[ prod-a ]")
          @Bounds(max = "100")
          List<String> changedTargets,
      @Describe(
              value = "The actions that made those changes, each listed once.",
              example = "[ kubernetes.cordon ]")
          @Bounds(max = "100")
          List<String> changedBy,
      @Describe(
              value = "Why it cannot be closed, apart from the calling run; the first 20.",
              example = "[ The regulatory notification gdpr has not been submitted or waived ]")
          @Bounds(max = "20")
          List<String> obstacles,
      @Describe(
              value =
                  "Required fields that are missing from its report: `occurred`, `cause`, `scope`.",
              example = "[ cause ]")
          @Bounds(max = "10")
          List<String> missingFields,
      @Describe(
              value = "Its open action items; the first 50.",
              example = "[ { number: 1, what: Alert on the disk } ]")
          @Bounds(max = "50")
          List<Todo> todos,
      @Describe(
              value = "The review that its severity requires: `full`, `short` or `ticket`.",
              example = "full")
          @Bounds(max = "16")
          String review,
      @Describe(
              value =
                  "When the review is due: the configured number of business days after the present phase began.",
              example = "2026-11-27T09:10:00Z")
          Instant reviewDue,
      @Describe(
              value = "Changes of systems that its ended runs have not rolled back; the last 100.",
              example = "[ { runbook: node-replace, step: aside } ]")
          @Bounds(max = "100")
          List<Standing> standing) {
    public Output {
      standing = List.copyOf(standing);
      runs = List.copyOf(runs);
      changedTargets = List.copyOf(changedTargets);
      changedBy = List.copyOf(changedBy);
      obstacles = List.copyOf(obstacles);
      missingFields = List.copyOf(missingFields);
      todos = List.copyOf(todos);
    }
  }

  /** One change that is still in effect, as far as its run knows. */
  @TypeName("incident.GetIncident.Standing")
  public record Standing(
      @Describe(value = "The runbook that made it.", example = "node-replace") @Bounds(max = "63")
          String runbook,
      @Describe(value = "The path of its step.", example = "aside") @Bounds(max = "300")
          String step,
      @Describe(value = "Its action.", example = "kubernetes.cordon") @Bounds(max = "63")
          String action,
      @Describe(
              value = "Its title and its run, in the form that `incident.found` expects.",
              example = "Cordon n1 (node-replace:prod-a:5f0c)")
          @Bounds(max = "300")
          String line,
      @Describe(
              value = "Whether a `finally` step should have reverted it, and did not complete.",
              example = "false")
          boolean cleanUpMissed) {}

  /** One action item. */
  @TypeName("incident.GetIncident.Todo")
  public record Todo(
      @Describe(value = "Its number in the incident.", example = "1") long number,
      @Describe(value = "What is to be done.", example = "Alert on the disk") @Bounds(max = "200")
          String what,
      @Describe(value = "A person or a group.", example = "hanako") @Bounds(max = "100")
          String owner,
      @Describe(value = "The day by which it is due.", example = "2027-01-15") @Bounds(max = "10")
          String due,
      @Describe(value = "Its ticket; empty for none.", example = "OPS-13") @Bounds(max = "200")
          String ticket) {}
}
