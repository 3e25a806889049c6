package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.nio.charset.Charset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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

  /**
   * In these, no character has the byte of a quote or a line break, so a shell reads them right.
   */
  private static final List<String> ENCODINGS =
      List.of(
          "UTF-8",
          "Shift_JIS",
          "windows-31j",
          "EUC-JP",
          "EUC-KR",
          "GBK",
          "Big5",
          "ISO-8859-1",
          "windows-1252");

  private static final ValueForm<String> ENCODING =
      ValueForms.matching(
          "(?i:" + String.join("|", ENCODINGS) + ")",
          Text.of("runner.noun.encoding"),
          Text.of("write.one-of", String.join(", ", ENCODINGS)));

  private HostRunnerReader() {}

  static RunnerPlace ssm(Binder in) {
    SortedMap<String, SortedMap<String, String>> tags = new TreeMap<>();
    List<String> instances = listed(in, "instances", INSTANCE, tags);
    return new SsmRunner(
        instances,
        ec2Tags(in, "instances"),
        in.value("state-directory", DIRECTORY),
        tags,
        encoding(in));
  }

  static RunnerPlace ssh(Binder in) {
    int port = in.value("port", ValueForms.PORT).orElse(SSH_PORT);
    SortedMap<String, SortedMap<String, String>> tags = new TreeMap<>();
    List<SshRunner.Host> hosts = listed(in, "hosts", host(port), tags);
    return new SshRunner(
        hosts,
        ec2Tags(in, "hosts"),
        port,
        in.required("known-hosts", ValueForms::path).orElse(in.folder()),
        in.optional("jump", HostRunnerReader::jump).flatMap(jump -> jump),
        in.value("state-directory", DIRECTORY),
        tags,
        encoding(in));
  }

  /**
   * Reads a list of hosts and of groups of hosts with tags, and adds those tags by the hosts'
   * names.
   */
  private static <T> List<T> listed(
      Binder in, String key, ValueForm<T> form, Map<String, SortedMap<String, String>> tags) {
    if (!(in.yaml().find(key).orElse(null) instanceof YamlNode.Listing)) {
      return in.values(key, form);
    }
    Set<T> hosts = new LinkedHashSet<>();
    for (YamlNode item : in.yaml().list(key)) {
      if (item instanceof Scalar name) {
        form.read(name, in).ifPresent(hosts::add);
      } else {
        in.bind(item, Text.of("subject.quoted", key), group -> tagged(group, form, tags))
            .ifPresent(hosts::addAll);
      }
    }
    return List.copyOf(hosts);
  }

  private static <T> List<T> tagged(
      Binder group, ValueForm<T> form, Map<String, SortedMap<String, String>> tags) {
    group.yaml().require("tags");
    SortedMap<String, String> own = tags(group, "tags");
    for (String name : group.texts("names")) {
      SortedMap<String, String> all = tags.computeIfAbsent(name, _ -> new TreeMap<>());
      own.forEach((tag, value) -> {
        if (!all.computeIfAbsent(tag, _ -> value).equals(value)) {
          group.refuse(
              "tags", Text.of("runner.tag.twice", name, tag), Text.of("runner.tag.twice.hint"));
        }
      });
    }
    return group.requiredValues("names", form);
  }

  private static Optional<String> encoding(Binder in) {
    return in.value("encoding", ENCODING)
        .map(name -> Charset.forName(name).name())
        .filter(name -> !name.equals("UTF-8"));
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
  private static SortedMap<String, String> ec2Tags(Binder in, String list) {
    boolean lists =
        in.yaml().find(list).orElse(null) instanceof YamlNode.Listing
            ? !in.yaml().list(list).isEmpty()
            : !in.texts(list).isEmpty();
    if (in.yaml().entries("ec2-tags").isEmpty() && !lists) {
      in.refuse(list, Text.of("runner.hosts.none"), Text.of("write.one-of", list + ", ec2-tags"));
    }
    return tags(in, "ec2-tags");
  }

  private static SortedMap<String, String> tags(Binder in, String key) {
    return in.entries(
        key,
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
