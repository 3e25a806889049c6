package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code people}: members with their identities, and groups. */
public final class MembersReader {
  private static final ValueForm<String> MEMBER =
      ValueForms.matching(
          ValueForms.LOWER_CASE_ID,
          Text.of("noun.name-of", Text.of("subject.a.member")),
          Text.of("write.lower-case", "aiko"));
  private static final ValueForm<String> GROUP =
      ValueForms.matching(
          "@" + Binder.KEBAB_CASE,
          Text.of("noun.name-of", Text.of("noun.group")),
          Text.of("write.group", "@platform-sre"));
  private static final ValueForm<String> SLACK_USER =
      ValueForms.matching(
          "[UW][A-Z0-9]{2,20}", Text.of("noun.user"), Text.of("write.id-not-name", "U012AB3CD"));
  private static final ValueForm<String> SLACK_GROUP =
      ValueForms.matching(
          "S[A-Z0-9]{2,20}", Text.of("noun.user-group"), Text.of("write.id", "S0123ABCD"));

  private final Binder people;

  private MembersReader(Binder people) {
    this.people = people;
  }

  public static People people(Binder in, ZoneId zone) {
    in.declare("members", Kind.MEMBER);
    in.declare("groups", Kind.GROUP);
    MembersReader reader = new MembersReader(in);
    SortedMap<String, Member> members = in.entries("members", reader::member);
    SortedMap<String, Group> groups = in.entries("groups", reader::group);
    SortedMap<String, OnCallSchedule> schedules = new TreeMap<>();
    in.named(
            "on-call",
            Text.of("noun.on-call-schedule"),
            name -> Text.of("subject.on-call-schedule", name),
            (name, schedule) -> OnCallScheduleReader.schedule(name, schedule, zone))
        .forEach((name, read) -> {
          schedules.put(name, read.schedule());
          read.groups().forEach(group -> groups.put(group.name(), group));
        });
    return new People(
        members, groups, in.entries("roles", role -> reader.role(role, groups)), schedules);
  }

  /** Reads the Tasuki group that a role's members belong to. */
  private Optional<String> role(Entry entry, SortedMap<String, Group> groups) {
    var _ = GROUP.read(entry.key(), people);
    if (groups.containsKey(entry.name())) {
      people.refuse(
          entry.key().place(),
          Text.of("people.role-is-group", entry.name()),
          Text.of("people.role-is-group.hint"));
    }
    if (entry.value() instanceof Scalar group) {
      return ValueForms.declared(Kind.APPROVER).read(group, people);
    }
    people.wrongKind(Text.literal(entry.name()), entry.value(), Text.of("expected.group.named"));
    return Optional.empty();
  }

  private Optional<Member> member(Entry entry) {
    String name = MEMBER.read(entry.key(), people).orElse(entry.name());
    return entry.value() instanceof Nothing
        ? Optional.of(new Member(name, Optional.empty(), List.of()))
        : people.bind(entry.value(), Text.of("subject.member", name), in -> member(name, in));
  }

  private Member member(String name, Binder in) {
    return new Member(
        name,
        in.value("slack-user", (user, _) -> slackUser(user, name)),
        tokens(name, in),
        in.optional("substitute", MembersReader::substitute),
        Contact.read(in));
  }

  private static Substitute substitute(Binder in) {
    return new Substitute(
        in.required("by", ValueForms.declared(Kind.MEMBER)).orElse(""),
        in.required("until", ValueForms.DATE).orElse(LocalDate.MIN));
  }

  static List<Token> tokens(String holder, Binder in) {
    return in.list(
        "tokens",
        Text.of("subject.token", holder),
        token -> new MembersReader(in).token(holder, token));
  }

  private Token token(String member, Binder in) {
    return new Token(
        in.required("hash", (hash, _) -> hash(hash, member)).orElse(""),
        in.required("expires", ValueForms.DATE).orElse(LocalDate.MIN));
  }

  private Optional<String> slackUser(Scalar value, String member) {
    return SLACK_USER
        .read(value, people)
        .map(id -> claim(value, member, Text.of("subject.user", id)));
  }

  /** A value that is not a hash may be the token itself, so the error does not show it. */
  private Optional<String> hash(Scalar value, String member) {
    if (value.text().matches("sha256:[0-9a-f]{64}")) {
      return Optional.of(claim(value, member, Text.of("subject.token.this")));
    }
    people.refuse(
        Place.ofFile(value.place().file()),
        Text.of("people.wrong-hash", member, value.place().line()),
        Text.of("people.wrong-hash.hint", "printf %s \"$TOKEN\" | sha256sum"));
    return Optional.empty();
  }

  private String claim(Scalar identity, String member, Text what) {
    String other = people.references().owners.putIfAbsent(identity.text(), member);
    if (other != null) {
      people.refuse(
          identity.place(),
          Text.of("people.identity-taken", what, other),
          Text.of("people.identity-taken.hint"));
    }
    return identity.text();
  }

  private Optional<Group> group(Entry entry) {
    Optional<String> name =
        entry.name().equals(CrossReferences.OWNER)
            ? people.isNo(
                entry.key(),
                Text.of("noun.name-of", Text.of("noun.group")),
                Text.of("people.owner-reserved.hint"))
            : GROUP.read(entry.key(), people);
    return switch (entry.value()) {
      case YamlNode.Listing list -> name.map(known -> new Group(known, members(list)));
      case YamlNode.Mapping map ->
          people.bind(
              map, Text.of("subject.group.named", entry.name()), in -> group(entry.name(), in));
      case Scalar _, Nothing _ -> {
        people.wrongKind(Text.literal(entry.name()), entry.value(), Text.of("expected.members"));
        yield Optional.empty();
      }
    };
  }

  private static Group group(String name, Binder in) {
    return new Group(
        name,
        in.has("slack-group")
            ? in.values("members", ValueForms.declared(Kind.MEMBER))
            : in.requiredValues("members", ValueForms.declared(Kind.MEMBER)),
        in.value("escalates-to", ValueForms.declared(Kind.GROUP)).orElse(""),
        in.value("pager", ValueForms.secret("pager")),
        in.value("slack-group", SLACK_GROUP));
  }

  private List<String> members(YamlNode.Listing list) {
    List<String> members = new ArrayList<>();
    for (YamlNode item : list.items()) {
      if (item instanceof Scalar name) {
        ValueForms.declared(Kind.MEMBER).read(name, people).ifPresent(members::add);
      } else {
        people.wrongKind(Text.of("subject.a.member"), item, Text.of("expected.name"));
      }
    }
    return members;
  }
}
