package dev.tasuki.configuration.targets;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.targets.PodWork.Command;
import dev.tasuki.configuration.targets.PodWork.Image;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads {@code pods}: what may be run within clusters. */
public final class PodWorkReader {
  public static final ValueForm<String> PINNED =
      ValueForms.matching(
          "[a-z0-9][-a-zA-Z0-9_.:/]{0,400}@sha256:[0-9a-f]{64}",
          Text.of("noun.pinned"),
          Text.of("write.image", "registry.example.com/ops/helm@sha256:"));
  private static final ValueForm<String> PROGRAM =
      ValueForms.matching(
          "[-A-Za-z0-9_./+]{1,200}", Text.of("noun.program"), Text.of("command.path.hint"));

  private PodWorkReader() {}

  public static PodWork pods(Binder in) {
    return new PodWork(
        in.named(
            "images",
            Text.of("noun.image"),
            name -> Text.of("subject.image", name),
            PodWorkReader::image),
        in.named(
            "commands",
            Text.of("noun.command"),
            name -> Text.of("subject.command", name),
            PodWorkReader::command));
  }

  private static Image image(String name, Binder in) {
    return new Image(
        name,
        in.required("image", PINNED).orElse(""),
        in.values("namespaces", nameOf(Text.of("noun.namespace"))),
        in.values("service-accounts", nameOf(Text.of("noun.service-account"))),
        in.yaml().bool("debug").orElse(false));
  }

  private static Command command(String name, Binder in) {
    in.yaml().require("argv");
    in.refuseEmpty(
        "argv", Text.of("value.empty", "argv"), Text.of("command.empty.hint", "[df, -h]"));
    List<Scalar> argv = in.yaml().texts("argv");
    if (!argv.isEmpty() && isProgram(argv.getFirst(), in) && arePatterns(argv, in)) {
      refuseOpenArgument(argv, in);
    }
    return new Command(
        name,
        in.texts("argv"),
        in.values("namespaces", nameOf(Text.of("noun.namespace"))),
        in.yaml().bool("safe").orElse(false));
  }

  private static boolean isProgram(Scalar item, Binder in) {
    Optional<Text> shell = OpenArguments.ofProgram(item.text());
    shell.ifPresent(why -> in.refuse(item.place(), why, Text.of("command.shell.hint")));
    return shell.isEmpty() && PROGRAM.read(item, in).isPresent();
  }

  private static boolean arePatterns(List<Scalar> argv, Binder in) {
    boolean all = true;
    for (Scalar item : argv.subList(1, argv.size())) {
      try {
        Pattern.compile(item.text());
      } catch (PatternSyntaxException e) {
        in.refuse(
            item.place(),
            Text.of(
                "cel.invalid-pattern", Text.of("subject.quoted", item.text()), e.getDescription()),
            Text.of("command.pattern.hint"));
        all = false;
      }
    }
    return all;
  }

  private static void refuseOpenArgument(List<Scalar> argv, Binder in) {
    List<String> texts = argv.stream().map(Scalar::text).toList();
    for (int at = 1; at < argv.size(); at++) {
      Optional<Text> why = OpenArguments.ofArgument(texts, at);
      if (why.isPresent()) {
        in.refuse(
            argv.get(at).place(),
            why.get(),
            Text.of("command.open-argument.hint", "[a-z0-9-]{1,63}"));
        return;
      }
    }
  }

  public static ValueForm<String> nameOf(Text what) {
    return ValueForms.matching(
        "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?",
        Text.of("noun.name-of", what),
        Text.of("write.kubernetes"));
  }
}
