package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fingerprints of who may do what, where and when. Tokens, contacts, credentials and reasons stay
 * out, and so does the order of a list where it means nothing.
 */
final class SharedRules {
  private SharedRules() {}

  static Sharing people(People people) {
    return of(
        each(
            people.members().values(),
            one ->
                List.of(
                    one.name(),
                    one.slackUser().orElse(""),
                    one.substitute().map(it -> it.by() + " " + it.until()).orElse(""))),
        each(
            people.groups().values(),
            one -> List.of(one.name(), set(one.members()), one.escalatesTo())),
        people.roles(),
        each(people.duty().values(), SharedRules::schedule));
  }

  private static List<?> schedule(OnCallSchedule one) {
    List<Object> fields = new ArrayList<>(terms(one));
    one.rotation()
        .ifPresent(it ->
            fields.add(List.of(it.members(), it.from() + " " + it.handsOverOn(), it.weeks())));
    one.pagerDuty().ifPresent(it -> fields.add(it.id()));
    fields.addAll(set(one.mayTake()));
    return fields;
  }

  private static List<?> terms(OnCallSchedule one) {
    return List.of(
        one.name(),
        one.leader(),
        one.zone().getId(),
        one.changesAt().toString(),
        set(one.days()),
        each(
            one.terms(),
            term ->
                List.of(
                    term.who(), set(term.days()), term.from() + " " + term.until(), term.second())),
        one.swaps().stream().map(swap -> swap.day() + " " + swap.who()).toList());
  }

  /** The first rule that fits decides, so their order counts. */
  static Sharing gates(Policy policy) {
    return of(
        policy.gates().stream()
            .map(rule ->
                List.of(
                    set(rule.risks()),
                    set(rule.environments()),
                    set(rule.severities()),
                    set(rule.approvers()),
                    rule.number(),
                    rule.each(),
                    rule.expires().toSeconds(),
                    rule.validFor().toSeconds()))
            .toList(),
        policy.breakGlass().stream().map(it -> List.of(it.group(), it.review())).toList(),
        policy.containFirst().stream()
            .map(it ->
                List.of(set(it.actions()), set(it.undoes()), it.review(), it.within().toSeconds()))
            .toList());
  }

  static Sharing may(Policy policy) {
    List<Object> parts = new ArrayList<>(List.of(each(policy.may(), SharedRules::allowance)));
    // The first rule that allows a one-off run names its approvers, so their order counts.
    policy.oneOff().forEach(rule -> parts.add(oneOff(rule)));
    return of(parts.toArray());
  }

  private static List<?> oneOff(OneOffRule rule) {
    return List.of(
        set(rule.who()),
        set(rule.targets()),
        set(rule.actions()),
        set(rule.operations()),
        each(
            rule.runners().entrySet(),
            it ->
                List.of(
                    it.getKey(),
                    it.getValue().identity().orElse(""),
                    set(it.getValue().secrets()))),
        set(rule.approvers()),
        rule.breakGlass());
  }

  private static List<?> allowance(Allowance rule) {
    List<Object> fields =
        new ArrayList<>(
            List.of(
                set(rule.verbs()),
                set(rule.runbooks()),
                set(rule.environments()),
                set(rule.who())));
    fields.addAll(set(rule.targets()));
    return fields;
  }

  static Sharing freezes(Collection<Freeze> freezes) {
    return of(
        each(
            freezes,
            one ->
                List.of(
                    one.name(),
                    times(one.when()),
                    set(one.targets()),
                    set(one.environments()),
                    set(one.approvers()))));
  }

  private static List<?> times(Freeze.When when) {
    return switch (when) {
      case Freeze.Once it -> List.of(it.from() + " " + it.until());
      case Freeze.Weekly it ->
          List.of(set(it.days()), it.from() + " " + it.until(), it.zone().getId());
    };
  }

  static Sharing targets(TasukiConfiguration configuration) {
    return of(
        each(
            configuration.clusters().values(),
            one -> List.of(one.name(), one.environment(), one.owner())),
        each(
            configuration.accounts().values(),
            one -> List.of(one.name(), one.environment(), one.owner())));
  }

  /** For a rule that is reloaded. */
  static Sharing live(Supplier<Sharing> current) {
    return new Sharing() {
      @Override
      public Optional<String> fingerprint() throws IOException {
        return current.get().fingerprint();
      }

      @Override
      public boolean has(String fingerprint) throws IOException {
        return current.get().has(fingerprint);
      }
    };
  }

  static String digest(Object value) {
    return JournalEntry.shortDigest(Json.write(value)).substring(0, 6);
  }

  private static Sharing of(Object... parts) {
    return new Sharing.Equal(digest(Stream.of(parts).toList()));
  }

  private static <T> List<String> each(Collection<T> all, Function<T, List<?>> fields) {
    return set(all.stream().map(fields).toList());
  }

  private static List<String> set(Collection<?> items) {
    return items.stream().map(Json::write).sorted().distinct().toList();
  }
}
