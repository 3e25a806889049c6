package dev.tasuki.cli.local;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.script.WrittenScript;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts of the scripts that a runbook runs on this machine, with their probes. */
record LocalScripts(List<String> texts) {
  private static final Pattern AWS =
      Pattern.compile("\\b(aws|boto3|botocore|cdk|ecspresso|eksctl|AWS_\\w+)\\b|\\bs3://");
  private static final Pattern WORD = Pattern.compile("\\w+");

  static LocalScripts of(CheckedRunbook runbook, TasukiConfiguration team) {
    return new LocalScripts(
        RunnerCalls.of(runbook.pin()).stream()
            .filter(call -> call.runner().equals(LocalRunner.NAME))
            .filter(call -> !team.runners().containsKey(call.runner()))
            .flatMap(call -> WrittenScript.of(call.action(), call.with()).stream())
            .flatMap(code -> Stream.concat(Stream.of(code.script()), code.probe().stream()))
            .toList());
  }

  boolean exist() {
    return !texts.isEmpty();
  }

  boolean mentionAws() {
    return code().anyMatch(AWS.asPredicate());
  }

  /** The variables of a CI job that they name. */
  List<String> jobVariables() {
    return code()
        .flatMap(line -> WORD.matcher(line).results())
        .map(MatchResult::group)
        .filter(VolatileVariables::describesJob)
        .distinct()
        .toList();
  }

  private Stream<String> code() {
    return texts.stream().flatMap(String::lines).filter(line -> !line.strip().startsWith("#"));
  }
}
