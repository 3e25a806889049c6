package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a runner's {@code ssh} or {@code ssm}. */
final class HostRunnerReader {
  /** It excludes YAML's booleans, since {@code sudo: true} does not say which user is meant. */
  static final ValueForm<String> USER =
      ValueForms.matching(
          "(?!(?i:true|false|yes|no)$)[A-Za-z_][-\\w.@]{0,63}",
          Text.of("runner.noun.user"),
          Text.of("write.two-examples", "deploy", "root"));

  static final ValueForm<String> DIRECTORY =
      ValueForms.matching(
          "(?!.*/\\.\\.?(?:/|$))(?:/[-\\w.]{1,100}){1,20}",
          Text.of("runner.noun.directory"),
          Text.of("write.example", "/var/lib/scripts"));

  private static final int SSH_PORT = 22;
  private static final int LAST_PORT = 65_535;
  private static final Pattern HOST =
      Pattern.compile(
          "(?:([A-Za-z0-9][-\\w.]{0,252})|\\[([0-9A-Fa-f:.]{2,45})])(?::([1-9][0-9]{0,4}))?");
  private static final ValueForm<String> INSTANCE =
      ValueForms.like("m?i-(?:[0-9a-f]{8}|[0-9a-f]{17})", "i-0123456789abcdef0");

  /** EC2's filters take wildcards, but the IAM conditions for the same tags do not. */
  private static final ValueForm<String> TAG =
      ValueForms.matching(
          "[^*?\\\\$\\p{Cntrl}]{1,256}", Text.of("runner.noun.tag"), Text.of("runner.tag.hint"));

  private HostRunnerReader() {}

  static RunnerPlace ssm(Binder in) {
    return new SsmRunner(
        in.values("instances", INSTANCE),
        tags(in, "instances"),
        in.value("state-directory", DIRECTORY));
  }

  static RunnerPlace ssh(Binder in) {
    int port = in.value("port", ValueForms.PORT).orElse(SSH_PORT);
    return new SshRunner(
        in.values("hosts", host(port)).stream().distinct().toList(),
        tags(in, "hosts"),
        port,
        in.required("known-hosts", ValueForms::path).orElse(in.folder()),
        in.optional("jump", HostRunnerReader::jump).flatMap(jump -> jump),
        in.value("state-directory", DIRECTORY));
  }

  static SshRunner.Login login(Binder in) {
    return new SshRunner.Login(
        in.required("user", USER).orElse(""),
        ValueForms.requiredSecret(in, "key"),
        in.value("passphrase", ValueForms.secret("passphrase")),
        in.value("certificate", ValueForms::path));
  }

  private static Optional<SshRunner.Jump> jump(Binder in) {
    int port = in.value("port", ValueForms.PORT).orElse(SSH_PORT);
    Optional<SshRunner.Login> login =
        Stream.of("user", "key", "passphrase", "certificate").anyMatch(in::has)
            ? Optional.of(login(in))
            : Optional.empty();
    return in.required("host", host(port)).map(host -> new SshRunner.Jump(host, login));
  }

  private static ValueForm<SshRunner.Host> host(int defaultPort) {
    return (value, in) -> {
      Matcher parts = HOST.matcher(value.text());
      if (parts.matches()) {
        int port = parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3));
        if (port <= LAST_PORT) {
          return Optional.of(
              new SshRunner.Host(value.text(), parts.group(parts.group(1) == null ? 2 : 1), port));
        }
      }
      return in.isNo(value, Text.of("runner.noun.host"), Text.of("runner.host.hint"));
    };
  }

  /** Reads the tags, which are required unless the key {@code list} names some hosts. */
  private static SortedMap<String, String> tags(Binder in, String list) {
    if (in.yaml().entries("ec2-tags").isEmpty() && in.texts(list).isEmpty()) {
      in.refuse(list, Text.of("runner.hosts.none"), Text.of("write.one-of", list + ", ec2-tags"));
    }
    return in.entries(
        "ec2-tags",
        entry -> {
          if (entry.value() instanceof Scalar value) {
            return TAG.read(entry.key(), in).flatMap(_ -> TAG.read(value, in));
          }
          in.refuse(
              entry.key().place(),
              Text.of("runner.tag.no-value", entry.name()),
              Text.of("runner.tag.hint"));
          return Optional.empty();
        });
  }
}
