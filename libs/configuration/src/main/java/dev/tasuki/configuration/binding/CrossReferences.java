package dev.tasuki.configuration.binding;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names that one part of the file declares and others use; checked once all is read. */
public final class CrossReferences {
  public static final String OWNER = "@owner";

  /** The prefix of an alert integration's name when it is used as a requester. */
  public static final String ALERT = "alert:";

  /** The same for an API client. */
  public static final String CLIENT = "api:";

  private final Problems problems;
  private final Map<Kind, SortedSet<String>> declared = new EnumMap<>(Kind.class);
  private final List<Use> uses = new ArrayList<>();

  /** Slack user or hash of a token → member or client. */
  public final SortedMap<String, String> owners = new TreeMap<>();

  /** The kind of thing that a name refers to. */
  public enum Kind {
    CLUSTER,
    ACCOUNT,
    TARGET,
    MEMBER,
    GROUP,
    APPROVER,
    ISSUER,
    CLIENT,
    INTEGRATION;

    private Text noun() {
      return switch (this) {
        case CLUSTER -> Text.of("word.cluster");
        case ACCOUNT -> Text.of("word.account");
        case TARGET -> Text.of("noun.cluster-or-account");
        case MEMBER -> Text.of("noun.member");
        case GROUP, APPROVER -> Text.of("noun.group.people");
        case ISSUER -> Text.of("noun.declared-issuer");
        case CLIENT -> Text.of("noun.declared-client");
        case INTEGRATION -> Text.of("noun.alerts");
      };
    }
  }

  private record Use(Kind kind, Scalar scalar) {}

  CrossReferences(Problems problems) {
    this.problems = problems;

    known(Kind.APPROVER).add(OWNER);
    known(Kind.APPROVER).add(IncidentView.COMMANDER);
  }

  private SortedSet<String> known(Kind kind) {
    return declared.computeIfAbsent(kind, _ -> new TreeSet<>());
  }

  public void declare(Kind kind, String name) {
    known(kind)
        .add(
            switch (kind) {
              case INTEGRATION -> ALERT + name;
              case CLIENT -> CLIENT + name;
              case CLUSTER, ACCOUNT, TARGET, MEMBER, GROUP, APPROVER, ISSUER -> name;
            });
    switch (kind) {
      case CLUSTER, ACCOUNT -> known(Kind.TARGET).add(name);
      case GROUP -> known(Kind.APPROVER).add(name);
      case TARGET, MEMBER, APPROVER, ISSUER, CLIENT, INTEGRATION -> {}
    }
  }

  public boolean declared(Kind kind, String name) {
    return known(kind).contains(name);
  }

  void use(Kind kind, Scalar scalar) {
    uses.add(new Use(kind, scalar));
  }

  void check() {
    for (Use use : uses) {
      SortedSet<String> names = known(use.kind());
      String name = use.scalar().text();
      if (!names.contains(name)) {
        Problem problem =
            Problem.error(
                RunbookError.CONFIGURATION_INVALID,
                use.scalar().place(),
                Text.of("name.undeclared", name, use.kind().noun()));
        if (use.kind() == Kind.TARGET && name.equals("none")) {
          problems.add(problem.withHint(Text.of("name.no-target.hint")));
          continue;
        }
        problems.add(
            NearestName.hint(name, names, Text.of("known.names"))
                .map(problem::withHint)
                .orElse(problem.withHint(Text.of("name.undeclared.hint"))));
      }
    }
  }
}
