package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.FreezesReader;
import dev.tasuki.configuration.targets.Environments;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks a freeze that a user declares with the reader of {@code freezes} in tasuki.yml. */
public final class DeclaredFreezes {
  private DeclaredFreezes() {}

  /** The errors and warnings that the file would get for these names. */
  public static List<Problem> problems(
      TasukiConfiguration configuration,
      String name,
      List<String> targets,
      List<String> environments,
      List<String> approvers) {
    Problems problems = new Problems();
    Map<String, Object> freeze =
        Map.of("targets", targets, "environments", environments, "approvers", approvers);
    String text = Json.write(Map.of(Environments.FREEZES, Map.of(name, freeze)));
    YamlReader.read(new SourceText("request", text), problems)
        .ifPresent(root -> read(configuration, root, problems));
    return problems.sorted();
  }

  private static void read(TasukiConfiguration configuration, YamlNode root, Problems problems) {
    Environments environments = Environments.of(root);
    new TargetLookup(configuration).all().forEach(target -> environments.use(target.environment()));
    environments.check(problems);
    MappingReader.of(root, Text.literal("tasuki.yml"), problems)
        .ifPresent(yaml -> Binder.file(yaml, Path.of(""), in -> bind(configuration, in)));
  }

  private static Map<String, Freeze> bind(TasukiConfiguration configuration, Binder in) {
    CrossReferences names = in.references();
    configuration.clusters().keySet().forEach(name -> names.declare(Kind.CLUSTER, name));
    configuration.accounts().keySet().forEach(name -> names.declare(Kind.ACCOUNT, name));
    configuration.people().groups().keySet().forEach(name -> names.declare(Kind.GROUP, name));
    return in.named(
        Environments.FREEZES,
        Text.of("noun.freeze"),
        name -> Text.of("subject.freeze", name),
        FreezesReader::untilLifted);
  }
}
