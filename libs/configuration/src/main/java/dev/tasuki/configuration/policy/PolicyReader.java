package dev.tasuki.configuration.policy;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code policy}: who may pass a gate. */
public final class PolicyReader {
  private static final String NOTHING = "(none)";

  private static final long MOST_APPROVALS = 10;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final List<String> RISKS = Arrays.stream(Risk.values()).map(Risk::word).toList();

  private static final List<String> SEVERITIES =
      Arrays.stream(IncidentSeverity.values()).map(IncidentSeverity::word).toList();

  /** What holds where the file is silent: the owner's members, two of them from dangerous up. */
  public static final Policy SHIPPED =
      new Policy(
          List.of(byOwner(2, Risk.DANGEROUS.word(), Risk.IRREVERSIBLE.word()), byOwner(1)),
          List.of(),
          Optional.empty());

  private PolicyReader() {}

  private static GateRule byOwner(int number, String... risks) {
    return new GateRule(
        List.of(risks), List.of(), List.of(CrossReferences.OWNER), number, HOUR, HOUR, false);
  }

  public static Policy policy(Binder in, OwnActions own, AllowRulesWithoutTargets untargeted) {
    List<Allowance> may = in.list("may", Text.of("subject.rule.may"), PolicyReader::allowance);
    untargeted.refuse(may, in);
    Optional<BreakGlass> breakGlass =
        in.optional("break-glass", PolicyReader::breakGlass).flatMap(whole -> whole);
    Optional<ContainFirst> contain =
        in.optional("contain-first", section -> containFirst(section, own)).flatMap(whole -> whole);
    Optional<Boolean> alertIsRequester = in.yaml().bool("alert-is-requester");
    List<StandingRule> standing = in.list("standing", Text.of("subject.rule"), StandingRule::read);
    List<OneOffRule> oneOff =
        in.list("one-off", Text.of("subject.rule"), rule -> oneOff(rule, own));
    if (breakGlass.isEmpty() && oneOff.stream().anyMatch(OneOffRule::breakGlass)) {
      in.refuse(
          "one-off",
          Text.of("one-off.rule.no-break-glass"),
          Text.of("one-off.rule.no-break-glass.hint"));
    }
    if (may.isEmpty()
        && oneOff.isEmpty()
        && standing.isEmpty()
        && breakGlass.isEmpty()
        && contain.isEmpty()
        && alertIsRequester.isEmpty()) {
      in.yaml().require("gates");
    }
    List<GateRule> gates = in.list("gates", Text.of("subject.rule"), PolicyReader::rule);
    return new Policy(
        in.has("gates") ? gates : SHIPPED.gates(),
        may,
        breakGlass,
        contain,
        alertIsRequester.orElse(false),
        standing,
        oneOff);
  }

  private static OneOffRule oneOff(Binder in, OwnActions own) {
    return OneOffRuleReader.rule(
        in,
        own.declaredIn(StandardCatalogue.get()),
        mayLackActions(own) ? Optional.of(PolicyReader::ofMissingPlugin) : Optional.empty());
  }

  private static boolean mayLackActions(OwnActions own) {
    return own.folder().isPresent() || !own.problems().isEmpty();
  }

  private static Optional<ContainFirst> containFirst(Binder in, OwnActions own) {
    Catalogue catalogue = own.declaredIn(StandardCatalogue.get());
    List<String> changes =
        catalogue.all().stream()
            .filter(contract -> contract.risk().changes())
            .map(ActionContract::name)
            .toList();
    ValueForm<String> change =
        ValueForms.oneOf(changes, Text.of("noun.change"), Text.of("known.actions"));
    List<String> actions =
        in.requiredValues(
            "actions",
            (name, _) ->
                mayLackActions(own) && catalogue.find(name.text()).isEmpty()
                    ? ofMissingPlugin(name, in)
                    : change.read(name, in));
    List<String> undoes =
        actions.stream()
            .flatMap(action -> catalogue.find(action).stream())
            .flatMap(PolicyReader::undoOf)
            .distinct()
            .toList();
    Duration within = in.yaml().duration("within").orElse(HOUR);
    return in.required("review", ValueForms.declared(Kind.GROUP))
        .map(review -> new ContainFirst(actions, undoes, review, within));
  }

  /** Only warns, because a broken or missing jar must not keep Tasuki from starting. */
  private static Optional<String> ofMissingPlugin(YamlNode.Scalar name, Binder in) {
    in.yaml()
        .problems()
        .add(
            Problem.warning(
                RunbookError.ACTION_UNKNOWN,
                name.place(),
                Text.of("action.policy-unknown", name.text())));
    return Optional.of(name.text());
  }

  private static Stream<String> undoOf(ActionContract<?, ?> action) {
    return action.inverse() instanceof Inverse.ByAction by
        ? Stream.of(by.action())
        : Stream.empty();
  }

  private static Optional<BreakGlass> breakGlass(Binder in) {
    Optional<String> group = in.required("group", ValueForms.declared(Kind.GROUP));
    Optional<String> review = in.required("review", ValueForms.declared(Kind.GROUP));
    return group.flatMap(g -> review.map(r -> new BreakGlass(g, r)));
  }

  private static Allowance allowance(Binder in) {
    return new Allowance(
        in.requiredValues(
            "verbs", ValueForms.oneOf(Verb.words(), Text.of("noun.verb"), Text.of("known.verbs"))),
        scope(in, "runbooks", in.texts("runbooks")),
        scope(in, "environments", in.texts("environments")),
        in.requiredValues("who", (who, _) -> kindOf(who.text()).read(who, in)),
        scope(in, "targets", in.values("targets", ValueForms.declared(Kind.TARGET))));
  }

  private static ValueForm<String> kindOf(String who) {
    if (who.startsWith("schedule:")) {
      return ValueForms.matching(
          "schedule:" + Binder.KEBAB_CASE,
          Text.of("noun.name-of", Text.of("noun.schedule")),
          Text.of("policy.schedule-name.hint"));
    }
    if (who.startsWith(CrossReferences.ALERT)) {
      return ValueForms.declared(Kind.INTEGRATION);
    }
    return ValueForms.declared(who.startsWith("@") ? Kind.GROUP : Kind.MEMBER);
  }

  /**
   * Left out, it means all. Without a value it is given a name that nothing has, so that the rule
   * allows nothing.
   */
  private static List<String> scope(Binder in, String key, List<String> names) {
    return in.isBlank(key, NOTHING) ? List.of(NOTHING) : names;
  }

  private static GateRule rule(Binder in) {
    List<String> approvers = in.requiredValues("approvers", ValueForms.declared(Kind.APPROVER));
    in.refuseEmpty("approvers", Text.of("policy.no-approver"), Text.of("policy.no-approver.hint"));
    boolean each = in.yaml().bool("each").orElse(false);
    if (each && in.has("number")) {
      in.refuse(
          "number", Text.of("policy.each-with-number"), Text.of("policy.each-with-number.hint"));
    }
    return new GateRule(
        in.values("risks", ValueForms.oneOf(RISKS, Text.of("noun.risk"), Text.of("known.risks"))),
        in.texts("environments"),
        approvers,
        each
            ? Math.max(1, approvers.size())
            : in.yaml().whole("number", 1, MOST_APPROVALS).orElse(1L).intValue(),
        in.yaml().duration("expires").orElse(HOUR),
        in.yaml().duration("valid-for").orElse(HOUR),
        each,
        in.values(
            "severities",
            ValueForms.oneOf(SEVERITIES, Text.of("noun.severity"), Text.of("known.severities"))),
        in.yaml().duration("rollout-limit"));
  }
}
