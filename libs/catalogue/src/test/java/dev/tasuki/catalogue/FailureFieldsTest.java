package dev.tasuki.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailureFieldsTest {
  private static List<String> flags(ContractFacts facts) {
    return FailureFields.of(facts.action(), facts.risk(), facts.schema().output()).flags();
  }

  private static List<String> flags(String action, Map<String, Object> with) {
    return flags(StandardCatalogue.get().find(action).orElseThrow().facts(new TreeMap<>(with)));
  }

  @ParameterizedTest
  @CsvSource({
    "aws.ssm.run-command, ok",
    "aws.s3.restore-versions, ok",
    "aws.s3.revert-restore, ok",
    "helm.rollback, ok",
    "kubernetes.node-logs, ok",
    "kubernetes.run-job, succeeded",
    "kubernetes.drain-node, blocked",
    "helm.history, ''",
    "kubernetes.netcheck, ''",
    "tcp.probe, ''"
  })
  void changesHaveAFlagAndProbesHaveNone(String action, String flag) {
    assertThat(String.join(" ", flags(action, Map.of()))).isEqualTo(flag);
  }

  @Test
  void aPipelineThatWasJustStartedHasNotFailed() {
    assertThat(flags("github.workflow", Map.of("op", "dispatch"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ecs, RunTask, failures",
    "s3, DeleteObjects, errors",
    "sqs, SendMessageBatch, failed",
    "ec2, DeleteVpcEndpoints, unsuccessful",
    "lambda, UpdateEventSourceMapping, ''",
    "ecs, DescribeServices, ''"
  })
  void anAwsChangeHasTheFieldsThatListWhatFailed(String service, String operation, String flag) {
    assertThat(
            String.join(" ", flags("aws.call", Map.of("service", service, "operation", operation))))
        .isEqualTo(flag);
  }
}
