package dev.tasuki.activities.script.host;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists a runner's hosts: the listed ones in their order, then the running instances. */
public final class ListHostsHandler implements ReadingHandler<ListHosts.Input, ListHosts.Output> {
  private final BiFunction<String, Attempt, Runner> runners;
  private final AwsCalls aws;

  /**
   * Creates it.
   *
   * @param runners finds a runner by name, and throws unless the step may use it
   */
  public ListHostsHandler(BiFunction<String, Attempt, Runner> runners, AwsCalls aws) {
    this.runners = runners;
    this.aws = aws;
  }

  @Override
  public ActionContract<ListHosts.Input, ListHosts.Output> contract() {
    return ListHosts.CONTRACT;
  }

  @Override
  public ListHosts.Output read(ListHosts.Input input, Attempt attempt) {
    Runner runner = runners.apply(input.runner(), attempt);
    Stream<String> hosts =
        switch (runner.place()) {
          case SshRunner ssh ->
              Stream.concat(
                  ssh.hosts().stream().map(SshRunner.Host::name).filter(having(input, ssh.tags())),
                  tagged(input, ssh.ec2Tags(), attempt));
          case SsmRunner ssm ->
              Stream.concat(
                  ssm.instances().stream().filter(having(input, ssm.tags())),
                  tagged(input, ssm.ec2Tags(), attempt));
          case LocalRunner _ ->
              throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("runner.local.hosts"));
          case UserSshRunner _ ->
              throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("runner.ssh.hosts"));
          case JobRunner _, PodRunner _ ->
              throw new RunbookException(
                  RunbookError.INPUT_INVALID, Text.of("hosts.in-cluster", runner.name()));
        };
    List<String> found = hosts.distinct().toList();
    // A misspelt tag must not look like a rollout that has succeeded.
    if (found.isEmpty() && !input.tags().isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND,
          Text.of("hosts.none-tagged", runner.name(), ShortText.of(input.tags().toString(), 200)));
    }
    return new ListHosts.Output(found);
  }

  private static Predicate<String> having(
      ListHosts.Input input, Map<String, SortedMap<String, String>> tags) {
    return host ->
        tags.getOrDefault(host, Collections.emptySortedMap())
            .entrySet()
            .containsAll(input.tags().entrySet());
  }

  private Stream<String> tagged(ListHosts.Input input, Map<String, String> tags, Attempt attempt) {
    return new TaggedInstances(aws, attempt, input.runner(), tags).running(input.tags()).stream();
  }
}
