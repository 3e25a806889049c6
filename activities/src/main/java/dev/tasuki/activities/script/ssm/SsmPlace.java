package dev.tasuki.activities.script.ssm;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.host.TaggedInstances;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellLimits;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.activities.script.ssm.EncryptedShell.Use;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SsmRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs scripts on an EC2 instance. A command only carries a request of {@link ShellPlace}, so it
 * does no harm if Run Command loses it, repeats it or delivers it late.
 */
public final class SsmPlace implements ScriptPlace {
  /** Each 17 KB of compressed output takes a command. */
  private static final ShellLimits LIMITS =
      new ShellLimits(
          8 * 1024, 16 * 1024, ShellLimits.DEFAULT.grace(), ShellLimits.DEFAULT.patience());

  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(15);

  private final SsmRunner runner;
  private final RunnerIdentity identity;
  private final String instance;
  private final TaggedInstances tagged;
  private final InstanceCommands commands;
  private boolean declared;

  public SsmPlace(AwsCalls aws, Attempt attempt, RunnerGrant grant, SsmRunner runner) {
    this.runner = runner;
    this.identity = grant.identity();
    this.instance = grant.host().orElseThrow();
    this.tagged = new TaggedInstances(aws, attempt, grant.runner().name(), runner.ec2Tags());
    this.commands = new InstanceCommands(aws, attempt, instance);
    this.declared = runner.instances().contains(instance);
  }

  @Override
  public PlaceDescription describe() {
    checkMayRun();
    return new PlaceDescription(instance, identity.principal(), Map.of());
  }

  @Override
  public List<String> digests(List<String> paths, Optional<Reservation> reservation) {
    return place(Use.SUPERVISE).digests(paths, reservation);
  }

  @Override
  public Reservation reserve(String name, Duration timeLimit) {
    checkMayRun();
    return place(Use.SUPERVISE).reserve(name, timeLimit);
  }

  @Override
  public void start(Reservation reservation, ScriptLaunch script, Runnable fence) {
    checkMayRun();
    place(script.secrets().isEmpty() ? Use.START : Use.START_WITH_SECRETS)
        .start(reservation, script, fence);
  }

  /** Waits longer than asked, unless asked not to wait, because each observation is a command. */
  @Override
  public ScriptObservation observe(
      Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait) {
    boolean brief = wait.isPositive() && wait.compareTo(SHORTEST_WAIT) < 0;
    return place(Use.SUPERVISE)
        .observe(reservation, stdoutOffset, stderrOffset, brief ? SHORTEST_WAIT : wait);
  }

  @Override
  public boolean stop(Reservation reservation) {
    return place(Use.SUPERVISE).stop(reservation);
  }

  @Override
  public List<Reservation> find(String prefix) {
    return place(Use.SUPERVISE).find(prefix);
  }

  @Override
  public void cleanUp(Reservation reservation) {
    place(Use.SUPERVISE).cleanUp(reservation);
  }

  @Override
  public void close() {
    // Run Command has no connection.
  }

  private ShellPlace place(Use use) {
    RemoteShell shell =
        (program, timeout, beforeSending) -> {
          checkDeclared();
          return new EncryptedShell(commands, identity.principal(), use)
              .run(program, timeout, beforeSending);
        };
    return new ShellPlace(shell, this::describe, runner.stateDirectory(), LIMITS, runner.charset());
  }

  private void checkMayRun() {
    checkDeclared();
    if (!identity.reads()) {
      commands.checkLimits();
    }
  }

  private void checkDeclared() {
    if (!declared) {
      tagged.require(instance);
      declared = true;
    }
  }
}
