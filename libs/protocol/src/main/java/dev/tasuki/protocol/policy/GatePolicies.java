package dev.tasuki.protocol.policy;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Determines who may approve a gate: the first matching policy rule, tightened by the runbook. An
 * approver group that the runbook requires narrows one of the policy's approvals if the policy
 * accepts that group, and otherwise adds an approval.
 */
public final class GatePolicies {
  private static final String OWNER = "@owner";

  private final TasukiConfiguration configuration;

  public GatePolicies(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  /**
   * Who may pass.
   *
   * @throws RunbookException with {@code CONFIGURATION_INVALID} when nobody may
   */
  public GatePolicy of(GateRequest request) {
    GateRule rule = rule(request);
    List<String> groups = new ArrayList<>();
    for (String approver :
        rule.approvers().stream().map(it -> meant(it, request)).distinct().toList()) {
      if (!approver.equals(OWNER) || !request.target().owner().isEmpty()) {
        groups.add(group(approver, request));
      }
    }
    if (groups.isEmpty()) {
      throw nobody(request, Text.of("policy.no-owner", request.target().name()));
    }
    List<List<String>> approvals = new ArrayList<>();
    if (rule.each()) {
      groups.stream().distinct().forEach(group -> approvals.add(List.of(group)));
    } else {
      for (int i = 0; i < rule.number(); i++) {
        approvals.add(groups);
      }
    }
    int narrowed = 0;
    for (List<String> asked : required(request)) {
      List<String> accepted = asked.stream().filter(groups::contains).toList();
      if (rule.each() && !accepted.isEmpty()) {
        continue;
      }
      if (!accepted.isEmpty() && narrowed < rule.number()) {
        approvals.set(narrowed, accepted);
        narrowed++;
      } else {
        approvals.add(asked);
      }
    }
    boolean oneOff = OneOff.is(request.runbook());
    refuseIfTooFew(request, approvals);
    return new GatePolicy(
        approvals,
        rule.expires(),
        rule.validFor(),
        behind(approvals),
        breakGlass(request),
        configuration
            .policy()
            .containFirst()
            .filter(_ -> request.risk() != Risk.IRREVERSIBLE && !oneOff)
            .map(first -> first.escalatingTo(behind(List.of(List.of(first.review()))))),
        rule.rolloutLimit(),
        !configuration.policy().standing().isEmpty() && !oneOff);
  }

  /** The approvals that the gate itself asks for, each with the groups that can give it. */
  private List<List<String>> required(GateRequest request) {
    // The user of a local run confirms alone, whomever the runbook names.
    if (configuration.isLocalRun()) {
      return List.of();
    }
    List<String> groups =
        request.runbookApprovers().stream().map(it -> group(meant(it, request), request)).toList();
    return OneOff.is(request.runbook()) ? List.of(groups) : groups.stream().map(List::of).toList();
  }

  /** The groups that the approvers escalate to and that are not asked anyway. */
  private List<String> behind(List<List<String>> approvals) {
    List<String> asked = approvals.stream().flatMap(List::stream).distinct().toList();
    return asked.stream()
        .map(name -> configuration.people().groups().get(name))
        .flatMap(group -> Optional.ofNullable(group).map(Group::escalatesTo).stream())
        .filter(next -> !next.isEmpty() && !asked.contains(next))
        .distinct()
        .toList();
  }

  private Optional<BreakGlass> breakGlass(GateRequest request) {
    return configuration
        .policy()
        .breakGlass()
        .filter(_ -> request.risk() != Risk.IRREVERSIBLE)
        .filter(_ -> !OneOff.is(request.runbook()) || request.gate().equals(OneOff.BREAKABLE_GATE));
  }

  private GateRule rule(GateRequest request) {
    return configuration.policy().gates().stream()
        .filter(rule -> fits(rule.risks(), request.risk().word()))
        .filter(rule -> fits(rule.severities(), request.severity().orElse("")))
        .filter(rule -> fits(rule.environments(), request.target().environment()))
        .findFirst()
        .orElseThrow(() -> nobody(request, Text.of("policy.no-rule")));
  }

  private static boolean fits(List<String> words, String word) {
    return words.isEmpty() || words.contains(word);
  }

  /** Outside an incident, the target's owner approves instead of the incident commander. */
  private String meant(String approver, GateRequest request) {
    return isCommander(approver) && request.severity().isEmpty() ? OWNER : approver;
  }

  private boolean isCommander(String group) {
    return group.equals(IncidentView.COMMANDER)
        && !configuration.people().groups().containsKey(group);
  }

  private String group(String approver, GateRequest request) {
    String name = approver.equals(OWNER) ? request.target().owner() : approver;
    if (!configuration.people().groups().containsKey(name) && !isCommander(name)) {
      throw nobody(
          request,
          name.isEmpty()
              ? Text.of("policy.owner-missing", request.target().name())
              : Text.of("policy.unknown-group", name));
    }
    return name;
  }

  private void refuseIfTooFew(GateRequest request, List<List<String>> approvals) {
    boolean keptInSlack =
        configuration.people().groups().values().stream()
            .filter(group -> group.slackGroup().isPresent())
            .anyMatch(group -> approvals.stream().anyMatch(slot -> slot.contains(group.name())));
    if (keptInSlack && !request.risk().atLeast(Risk.DANGEROUS)) {
      // Who is in such a group is known only when somebody decides.
      return;
    }
    long people =
        configuration.people().groups().values().stream()
            .filter(group -> approvals.stream().anyMatch(slot -> slot.contains(group.name())))
            .map(Group::members)
            .flatMap(List::stream)
            .distinct()
            .count();
    if (approvals.stream().flatMap(List::stream).anyMatch(this::isCommander)) {
      people++;
    }
    if (people < approvals.size()) {
      throw nobody(request, Text.of("policy.too-few-members", approvals.size(), people));
    }
  }

  private static RunbookException nobody(GateRequest request, Text why) {
    return new RunbookException(
        RunbookError.CONFIGURATION_INVALID,
        Text.of(
            "policy.nobody-approves",
            request.gate(),
            request.risk().word(),
            request.target().environment(),
            why));
  }
}
