package dev.tasuki.cli;

import static dev.tasuki.testing.ReferencePage.code;
import static dev.tasuki.testing.ReferencePage.prose;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.ReferencePage;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates {@code cli.md} from the parser of the command line. */
@ParameterizedClass
@ValueSource(strings = {"en", "ja"})
final class TerminalPageTest {
  private final Locale language;
  private final ReferencePage page;
  private final CommandHelp root;
  private final List<List<String>> common;

  TerminalPageTest(Locale language) {
    this.language = language;
    page = new ReferencePage("cli", language);
    root = CommandHelp.root(language);
    // These two have only the options that they inherit.
    common =
        Stream.of(root.subcommand("reload"), root.subcommand("schedules").subcommand("plan"))
            .flatMap(command -> withoutHelp(command).stream())
            .map(this::row)
            .distinct()
            .toList();
  }

  @Test
  void thePageSaysWhatTheParserAccepts() throws IOException {
    page.add(page.either("## Index", "## コマンド一覧"));
    for (HelpSection section : HelpSection.values()) {
      page.add("**" + title(section) + "**");
      index(commands(section));
    }
    page.add(page.either("## Common options", "## 共通オプション"));
    page.add(
        page.either(
            "`tasuki` itself takes these options. Every command also takes `--help`.",
            "`tasuki` 自体のオプションです。`--help` はすべてのコマンドでも使えます。"));
    arguments(root.arguments().stream().map(this::row).toList());
    page.add(
        page.either(
            "A command takes the following options if its section names them.",
            "次のオプションは、各コマンドの節に記載がある場合に使えます。"));
    arguments(common);
    page.add(page.either("## Exit codes", "## 終了コード"));
    page.add(
        page.either(
            "These codes apply unless a command lists its own.",
            "独自の終了コードの記載がないコマンドは、次のコードで終了します。"));
    exitCodes(root);
    for (HelpSection section : HelpSection.values()) {
      page.add("## " + title(section));
      commands(section).forEach(command -> describe(command, "###"));
    }

    assertThat(root.spec().usageMessage().exitCodeList())
        .containsOnlyKeys(
            Stream.of(ExitCode.values()).map(it -> Integer.toString(it.number())).toList());
    page.assertCurrent(getClass());
  }

  private String title(HelpSection section) {
    return Text.of("cli.section." + section).in(language).replaceFirst(":$", "");
  }

  private List<CommandHelp> commands(HelpSection section) {
    return section.names().stream().map(root::subcommand).toList();
  }

  private void describe(CommandHelp command, String level) {
    CommandSpec spec = command.spec();
    page.add(level + " " + spec.qualifiedName());
    page.add(sentences(spec.usageMessage().description()));
    List<ArgSpec> all = withoutHelp(command);
    boolean hasOptions = all.stream().anyMatch(it -> it.isOption() && !command.requires(it));
    String rest =
        spec.userObject() instanceof CommandGroup ? " COMMAND" : hasOptions ? " [OPTIONS]" : "";
    String usage = spec.parent().qualifiedName() + " " + command.synopsis() + rest;
    page.add(
        "```text\n"
            + (usage + "\n" + String.join("\n", spec.usageMessage().footer())).strip()
            + "\n```");
    arguments(all.stream().map(this::row).filter(row -> !common.contains(row)).toList());
    String shared =
        all.stream()
            .filter(it -> common.contains(row(it)))
            .map(it -> code(((OptionSpec) it).longestName()))
            .collect(Collectors.joining(", "));
    if (!shared.isEmpty()) {
      page.add(
          page.either("[Common options](#common-options): ", "[共通オプション](#共通オプション): ") + shared);
    }
    if (!spec.usageMessage().exitCodeList().equals(root.spec().usageMessage().exitCodeList())) {
      exitCodes(command);
    }
    index(command.subcommands());
    command.subcommands().forEach(below -> describe(below, level + "#"));
  }

  private static List<ArgSpec> withoutHelp(CommandHelp command) {
    return command.arguments().stream()
        .filter(it -> !(it instanceof OptionSpec option && option.usageHelp()))
        .toList();
  }

  private void index(List<CommandHelp> commands) {
    page.table(
        page.either("command|what it does", "コマンド|説明"),
        commands.stream()
            .map(it ->
                List.of("[`%s`](%s)".formatted(it.spec().name(), it.anchor()), prose(it.summary())))
            .toList());
  }

  private void arguments(List<List<String>> rows) {
    page.table(page.either("argument or option|meaning", "引数、オプション|説明"), rows);
  }

  private void exitCodes(CommandHelp command) {
    page.table(
        page.either("exit code|meaning", "終了コード|意味"),
        command.spec().usageMessage().exitCodeList().entrySet().stream()
            .map(it -> List.of(it.getKey(), it.getValue()))
            .toList());
  }

  private List<String> row(ArgSpec argument) {
    String names = code(String.join("`, `", CommandHelp.spellings(argument)));
    assertThat(argument.description()).as("the description of %s", argument).isNotEmpty();
    // GitHub and MkDocs disagree on how to escape a bar inside code.
    return List.of(
        names.replaceAll("\\w+(\\|\\w+)+", "{$0}").replace('|', ','),
        sentences(argument.description()));
  }

  private String sentences(String[] lines) {
    return prose(String.join(page.either(" ", ""), lines).replace("%%", "%"));
  }
}
