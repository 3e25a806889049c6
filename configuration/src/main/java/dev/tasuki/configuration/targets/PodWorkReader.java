package dev.tasuki.configuration.targets;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.configuration.targets.PodWork.Command;
import dev.tasuki.configuration.targets.PodWork.Image;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads {@code pods}: what may be run within clusters. */
public final class PodWorkReader {
  private static final ValueForm<String> PINNED =
      ValueForm.matching(
          "[a-z0-9][-a-zA-Z0-9_.:/]{0,400}@sha256:[0-9a-f]{64}",
          "image that is pinned by its digest",
          "write one such as registry.example.com/ops/helm@sha256: and 64 digits");
  private static final ValueForm<String> PROGRAM =
      ValueForm.matching(
          "[-A-Za-z0-9_./+]{1,200}",
          "program",
          "write its name or path, such as df or /usr/bin/df");

  private PodWorkReader() {}

  public static PodWork pods(Binder in) {
    return new PodWork(
        in.named("images", "an image", "the image ", PodWorkReader::image),
        in.named("commands", "a command", "the command ", PodWorkReader::command));
  }

  private static Image image(String name, Binder in) {
    return new Image(
        name,
        in.required("image", PINNED).orElse(""),
        in.values("namespaces", nameOf("namespace")),
        in.values("service-accounts", nameOf("service account")),
        in.yaml().bool("debug").orElse(false));
  }

  private static Command command(String name, Binder in) {
    in.yaml().require("argv");
    in.refuseEmpty(
        "argv",
        "\"argv\" is empty",
        "write the program and a pattern for each argument, such as [df, -h]");
    List<Scalar> argv = in.yaml().texts("argv");
    if (!argv.isEmpty() && isProgram(argv.getFirst(), in) && arePatterns(argv, in)) {
      refuseOpenArgument(argv, in);
    }
    return new Command(
        name,
        in.texts("argv"),
        in.values("namespaces", nameOf("namespace")),
        in.yaml().bool("safe").orElse(false));
  }

  private static boolean isProgram(Scalar item, Binder in) {
    Optional<String> shell = OpenArguments.ofProgram(item.text());
    shell.ifPresent(
        why -> in.refuse(item.place(), why, "name the program itself that is to be run"));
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
            "\"%s\" is no pattern: %s".formatted(item.text(), e.getDescription()),
            "write a regular expression (RE2) for the whole argument");
        all = false;
      }
    }
    return all;
  }

  private static void refuseOpenArgument(List<Scalar> argv, Binder in) {
    List<String> texts = argv.stream().map(Scalar::text).toList();
    for (int at = 1; at < argv.size(); at++) {
      Optional<String> why = OpenArguments.ofArgument(texts, at);
      if (why.isPresent()) {
        in.refuse(
            argv.get(at).place(),
            why.get(),
            "write what the argument may be, such as [a-z0-9-]{1,63}");
        return;
      }
    }
  }

  private static ValueForm<String> nameOf(String what) {
    return ValueForm.matching(
        "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?", "name of a " + what, "write it as Kubernetes does");
  }
}
