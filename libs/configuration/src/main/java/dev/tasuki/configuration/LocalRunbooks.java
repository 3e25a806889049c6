package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.configuration.systems.SystemsReader;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The team's runbooks on this machine: folders, or else a bundle. Of a followed branch, these are
 * the paths that exist beside tasuki.yml, as they do in a checkout.
 */
record LocalRunbooks(List<Path> folders, Optional<Path> bundle) {
  private static final String KEY = "runbooks";

  static LocalRunbooks read(
      Binder in, Optional<FollowedBranch> branch, Keys keys, EvidenceSettings evidence) {
    if (SystemsReader.followsBranch(in)) {
      branch.ifPresent(followed -> check(in, followed, keys, evidence));
      return new LocalRunbooks(
          existing(in, branch.map(FollowedBranch::folders).orElse(List.of())).toList(),
          existing(in, branch.flatMap(FollowedBranch::bundle).stream().toList()).findFirst());
    }
    if (!(in.yaml().find(KEY).orElse(null) instanceof Mapping)) {
      return new LocalRunbooks(in.values(KEY, ValueForms::path), Optional.empty());
    }
    Optional<Path> bundle =
        in.section(KEY, section -> section.required("bundle", ValueForms::path));
    if (bundle.isPresent()) {
      requireReviewer(in, keys);
    }
    return new LocalRunbooks(List.of(), bundle);
  }

  private static void check(
      Binder in, FollowedBranch branch, Keys keys, EvidenceSettings evidence) {
    if (branch.bundle().isPresent()) {
      requireReviewer(in, keys);
    } else if (!keys.reviewing().isEmpty()) {
      in.refuse(KEY, Text.of("branch.unreviewed"), Text.of("branch.unreviewed.hint"));
    }
    if (evidence.equals(EvidenceSettings.NONE)) {
      in.refuse(KEY, Text.of("branch.no-store"), Text.of("branch.no-store.hint"));
    }
  }

  private static void requireReviewer(Binder in, Keys keys) {
    if (keys.reviewing().isEmpty()) {
      in.refuse(KEY, Text.of("keys.no-reviewer"), Text.of("keys.no-reviewer.hint"));
    }
  }

  private static Stream<Path> existing(Binder in, List<String> paths) {
    return paths.stream().map(path -> in.folder().resolve(path).normalize()).filter(Files::exists);
  }
}
