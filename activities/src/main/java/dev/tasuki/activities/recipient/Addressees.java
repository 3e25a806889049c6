package dev.tasuki.activities.recipient;

import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the members of tasuki.yml whom a step names.
 *
 * @param language of those who have none of their own
 */
public record Addressees(Supplier<People> current, Locale language, InstantSource clock) {
  public static final Addressees NOBODY =
      new Addressees(
          new People(new TreeMap<>(), new TreeMap<>()), Locale.ENGLISH, InstantSource.system());

  /** Creates an instance with a fixed set of members. */
  public Addressees(People people, Locale language, InstantSource clock) {
    this(() -> people, language, clock);
  }

  public People people() {
    return current.get();
  }

  /**
   * Resolves user and group names to members, including substitutes, deduplicated and sorted by
   * name.
   */
  public List<Member> of(List<String> names, Target target) {
    return names.stream()
        .flatMap(name -> name.startsWith("@") ? group(name, target) : Stream.of(person(name)))
        .distinct()
        .sorted(Comparator.comparing(Member::name))
        .toList();
  }

  public Member person(String name) {
    return Optional.ofNullable(people().members().get(name)).orElseThrow(() -> unknown(name));
  }

  public boolean readsJapanese(Member member) {
    return member.contact().language().orElse(language).equals(Locale.JAPANESE);
  }

  private Stream<Member> group(String name, Target target) {
    People people = people();
    String role = people.roles().getOrDefault(name, name);
    String group = role.equals("@owner") ? target.owner() : role;
    if (!people.groups().containsKey(group)) {
      throw unknown(name);
    }
    return people.membersOf(group, clock.instant()).stream().map(this::person);
  }

  private static RunbookException unknown(String name) {
    return new RunbookException(
        RunbookError.TARGET_UNCONFIGURED, Text.of("recipient.unknown", ShortText.of(name, 100)));
  }
}
