package dev.tasuki.cli;

import dev.tasuki.protocol.command.UserCommand;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What the parser of {@code tasuki} knows of a command, without what its help hides. */
record CommandHelp(CommandSpec spec) {
  static CommandHelp root(Locale language) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Terminal terminal =
        new Terminal(
            nowhere,
            nowhere,
            _ -> Optional.empty(),
            _ -> Optional.empty(),
            false,
            false,
            new TreeMap<>(),
            language,
            ZoneOffset.UTC,
            InstantSource.system());
    CommandLine line = Tasuki.commands(terminal, language);
    if (language.equals(Locale.JAPANESE)) {
      line.setResourceBundle(ResourceBundle.getBundle("dev.tasuki.cli.help", language));
    }
    return new CommandHelp(line.getCommandSpec());
  }

  List<CommandHelp> subcommands() {
    return spec.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(below -> !below.usageMessage().hidden())
        .distinct()
        .map(CommandHelp::new)
        .toList();
  }

  CommandHelp subcommand(String name) {
    return subcommands().stream().filter(it -> it.spec.name().equals(name)).findAny().orElseThrow();
  }

  String summary() {
    return spec.usageMessage().description()[0];
  }

  String anchor() {
    return "#" + spec.qualifiedName("-");
  }

  /** The parameters, and then the options. */
  List<ArgSpec> arguments() {
    return Stream.<ArgSpec>concat(spec.positionalParameters().stream(), spec.options().stream())
        .filter(argument -> !argument.hidden())
        .toList();
  }

  /** Its name, its parameters and its required options. */
  String synopsis() {
    List<String> words = new ArrayList<>(List.of(spec.name()));
    for (ArgSpec argument : arguments()) {
      if (argument instanceof PositionalParamSpec) {
        String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        words.add(argument.arity().min() > 0 ? label : "[" + label + "]");
      } else if (requires(argument)) {
        words.add(spellings(argument).getLast());
      }
    }
    return String.join(" ", words);
  }

  /** Commands that share the option for a reason check by themselves whether they need one. */
  boolean requires(ArgSpec argument) {
    if (argument.required()) {
      return true;
    }
    return argument.equals(spec.findOption("--reason"))
        && UserCommand.named(spec.qualifiedName().replace("tasuki ", ""))
            .filter(UserCommand::needsReason)
            .isPresent();
  }

  /** Each way to write an argument, such as {@code -n} and {@code --namespace NAME}. */
  static List<String> spellings(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return List.of(argument.paramLabel());
    }
    List<String> names = new ArrayList<>(List.of(option.names()));
    if (option.negatable()) {
      names.add(option.longestName().replace("--", "--no-"));
    }
    if (option.arity().max() > 0) {
      String label = option.arity().min() > 0 ? " %s" : " [%s]";
      names.add(names.removeLast() + label.formatted(option.paramLabel()));
    }
    return List.copyOf(names);
  }
}
