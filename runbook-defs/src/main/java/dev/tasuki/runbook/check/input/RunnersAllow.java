package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Hosts;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.runbook.check.NamedFiles;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.runner.RunnerCall;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRefusals;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the scripts that a worker with this tasuki.yml would refuse. They are warnings for the same
 * reason as in {@link NamesConfigured}.
 */
public record RunnersAllow(TasukiConfiguration configuration, NamedFiles named) implements Rule {
  @Override
  public void check(Subject subject) {
    // The caller of a block or guard decides its target and gate, and is what a runner lists.
    if (subject.kind() != FileKind.RUNBOOK) {
      return;
    }
    Set<Text> reported = new HashSet<>();
    for (RunnerCall call :
        RunnerCalls.of(
            subject.definition(),
            named.guards(),
            named.runbooks(),
            new TargetLookup(configuration).all())) {
      for (RunnerRefusals.AtInput refusal : RunnerRefusals.of(call, configuration.runners())) {
        if (reported.add(refusal.why())) {
          subject.add(problem(subject, call, refusal, RunbookError.NOT_LISTED));
        }
      }
      loopbackHost(call)
          .map(host -> Text.of("runner.on-loopback", call.runner(), host.name()))
          .filter(reported::add)
          .map(why -> new RunnerRefusals.AtInput("runner", why))
          .ifPresent(refusal ->
              subject.add(
                  problem(subject, call, refusal, RunbookError.ADDRESS_REFUSED)
                      .withHint(Text.of("name.on-loopback.hint"))));
    }
  }

  /** Returns a host that the call may connect to, and that the worker takes for its own machine. */
  private Optional<SshRunner.Host> loopbackHost(RunnerCall call) {
    Runner runner = configuration.runners().get(call.runner());
    if (configuration.systems().allowLoopback()
        || !ScriptRules.applyTo(call.action())
        || runner == null
        || !(runner.place() instanceof SshRunner ssh)) {
      return Optional.empty();
    }
    return Stream.concat(
            ssh.jump().map(SshRunner.Jump::host).stream(),
            ssh.hosts().stream()
                .filter(host -> call.literal("host").map(host.name()::equals).orElse(true)))
        .filter(host -> Hosts.isLoopback(host.address()))
        .findFirst();
  }

  /** What is written in another file is reported at the step that leads there. */
  private static Problem problem(
      Subject subject, RunnerCall call, RunnerRefusals.AtInput refusal, RunbookError error) {
    PlacedStep own = call.path().getFirst();
    while (Outline.block(own).isPresent()) {
      own = Outline.block(own).orElseThrow();
    }
    if (own.step() instanceof Step.Action action && action.with().equals(call.with())) {
      return Problem.warning(
          error, subject.sources().keyPlace(action, "with", refusal.input()), refusal.why());
    }
    Place place =
        subject.sources().place(own.around().isEmpty() ? subject.definition() : own.step());
    return Problem.warning(error, place, Text.of("runner.in-step", call.step(), refusal.why()));
  }
}
