package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.pager.PagerDutyIncidents;
import dev.tasuki.activities.systems.pager.PagerDutyIncidents.User;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView.OpenCall;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.IncidentRights;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reads who has acknowledged the pages of open calls. A user of the pager is the one person of
 * tasuki.yml who has the same mail address.
 */
public record ReadPageAnswers(
    TasukiConfiguration configuration, Systems systems, InstantSource clock)
    implements EngineActivity<SentPages, PageAnswers> {
  /** Each round is a page of its own, and costs a request. */
  private static final int LAST_ROUNDS = 6;

  /**
   * A page with the same key that is older than this margin comes from a namespace that has since
   * been recreated.
   */
  private static final Duration SKEW = Duration.ofHours(1);

  @Override
  public String name() {
    return ActivityNames.INCIDENT_PAGES;
  }

  @Override
  public Class<SentPages> input() {
    return SentPages.class;
  }

  @Override
  public PageAnswers run(SentPages asked) {
    List<PageAnswers.Answered> answered = new ArrayList<>();
    List<Text> notCounted = new ArrayList<>();
    Map<String, RuntimeException> unread = new TreeMap<>();
    for (OpenCall call : asked.calls()) {
      for (User user : users(asked, call, unread)) {
        Optional<Person> person = person(user);
        if (person.isEmpty()) {
          notCounted.add(Text.of("notice.page-stranger", user.name()));
        } else if (mayAnswer(person.get(), asked.opening())) {
          answered.add(new PageAnswers.Answered(person.get(), call.id()));
        } else {
          notCounted.add(Text.of("notice.page-not-allowed", person.get().name()));
        }
      }
    }
    if (answered.isEmpty() && notCounted.isEmpty() && !unread.isEmpty()) {
      throw unread.values().iterator().next();
    }
    unread.keySet().forEach(pager -> notCounted.add(Text.of("notice.pager-unread", pager)));
    return new PageAnswers(answered, notCounted);
  }

  /** A pager that cannot be read goes to {@code unread}, and hides no answer in another one. */
  private Set<User> users(SentPages asked, OpenCall call, Map<String, RuntimeException> unread) {
    Set<User> users = new LinkedHashSet<>();
    for (NamedSystem system : pagers(asked.opening())) {
      try {
        PagerDutyIncidents pager = new PagerDutyIncidents(systems.client(system));
        IntStream.rangeClosed(Math.max(1, call.round() - LAST_ROUNDS + 1), call.round())
            .mapToObj(round ->
                IncidentNotice.callKey(asked.incident(), call.id(), round, PagingMethod.PAGER))
            .forEach(key -> users.addAll(pager.answered(key, call.since().minus(SKEW))));
      } catch (SystemFailure | RunbookException e) {
        unread.put(system.name(), e);
      }
    }
    return users;
  }

  private List<NamedSystem> pagers(IncidentOpening opening) {
    Target target =
        opening.targets().stream()
            .findFirst()
            .flatMap(new TargetLookup(configuration)::find)
            .orElseGet(Target::none);
    return systems.configured().serving(target, SystemKind.PAGERDUTY).stream()
        .filter(pager -> pager.has(PagerDutyIncidents.API_KEY))
        .toList();
  }

  private Optional<Person> person(User user) {
    List<String> names =
        configuration.people().members().values().stream()
            .filter(it -> it.contact().mail().filter(user.mail()::equalsIgnoreCase).isPresent())
            .map(Member::name)
            .toList();
    return names.stream()
        .filter(_ -> names.size() == 1)
        .map(name -> new Person(name, configuration.people().groupsOf(name, clock.instant())))
        .findFirst();
  }

  private boolean mayAnswer(Person person, IncidentOpening opening) {
    return (opening.restrictedTo().isEmpty() || person.groups().contains(opening.restrictedTo()))
        && new IncidentRights(
                new Allowances(configuration.policy()), new TargetLookup(configuration))
            .mayCommand(person, opening.targets());
  }
}
