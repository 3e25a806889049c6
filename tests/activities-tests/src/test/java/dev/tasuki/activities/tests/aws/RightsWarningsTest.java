package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tasuki.activities.aws.AccountRights;
import dev.tasuki.activities.kubernetes.access.ClusterRights;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.rights.RightsWarnings;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RightsWarningsTest {
  private static final String MISSING = "can fail for lack of a right: ";
  private static final String UNCHECKED = "rights not checked: ";
  private static final String REBOOT =
      "service: rds, operation: RebootDBInstance, params: { dbInstanceIdentifier: orders }";

  private final FakeKubernetes cluster = FakeKubernetes.start(0);
  private AccountUnderTest account;
  private TasukiConfiguration configuration;
  private ConfiguredClusters clients;
  private String runbook = OneOff.ID;
  private Fidelity dryRun = Fidelity.NONE;

  @BeforeEach
  void configure(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(folder, AccountUnderTest.ROLES);
    Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig("a"));
    String text =
        """
        accounts: { shop: { id: "123456789012", regions: [eu-west-1] } }
        clusters:
          a: { kubeconfig: kubeconfig, account: shop, change: { context: a-changes } }
        """;
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("own.yml"), text), new TreeMap<>());
    configuration = loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
    clients = new ConfiguredClusters(configuration.clusters());
  }

  @AfterEach
  void close() {
    clients.close();
    account.close();
    cluster.close();
  }

  private List<String> warnings(String action, String inputs) throws IOException {
    SortedMap<String, Object> input = Json.tree(new YAMLMapper().readTree("{" + inputs + "}"));
    ObjectNode call = Json.mapper().valueToTree(account.step().call());
    call.putPOJO("input", input).withObject("/run").put("runbook", runbook);
    call.putPOJO("target", new TargetLookup(configuration).find("a").orElseThrow());
    Catalogue catalogue = StandardCatalogue.get();
    return new RightsWarnings(
            new ClusterRights(clients),
            new AccountRights(account.configuration, account.accounts),
            catalogue)
        .addedTo(
            Look.of(new TreeMap<>(), List.of(), dryRun),
            catalogue.find(action).orElseThrow().facts(input),
            new Preview(Json.read(Json.write(call), ActionCall.class)))
        .effects();
  }

  @Test
  void aReadAndAChangeWithoutADryRunNameWhatTheirIdentityLacks() throws IOException {
    String read = "kind: Deployment, namespace: shop, name: api";
    assertThat(warnings("kubernetes.get", read)).isEmpty();
    assertThat(warnings("kubernetes.cordon", "node: n1")).isEmpty();

    cluster.forbid("get deployments");
    cluster.forbid("patch nodes");

    assertThat(warnings("kubernetes.get", read))
        .containsExactly(
            MISSING + "the identity that reads a may not get deployments.apps -n shop");
    assertThat(warnings("kubernetes.cordon", "node: n1"))
        .containsExactly(MISSING + "the identity that changes a may not patch nodes");
  }

  @Test
  void neitherARunbookNorAChangeWithADryRunIsAskedAbout() throws IOException {
    cluster.forbid("patch nodes");
    dryRun = Fidelity.FULL;
    assertThat(warnings("kubernetes.cordon", "node: n1")).isEmpty();

    dryRun = Fidelity.NONE;
    runbook = "node-replace";
    assertThat(warnings("kubernetes.cordon", "node: n1")).isEmpty();
  }

  @Test
  void whatCannotBeAskedIsSaidToBeUnchecked() throws IOException {
    assertThat(warnings("script.run", "runner: ops, script: date"))
        .containsExactly(UNCHECKED + "Tasuki cannot know which rights a script needs");
    assertThat(warnings("slack.post", "text: hello"))
        .singleElement()
        .asString()
        .startsWith(UNCHECKED);
    assertThat(warnings("aws.call", REBOOT))
        .singleElement()
        .asString()
        .startsWith(UNCHECKED)
        .contains("iam:SimulatePrincipalPolicy failed");

    cluster.close();
    assertThat(warnings("kubernetes.cordon", "node: n1"))
        .singleElement()
        .asString()
        .startsWith(UNCHECKED + "the check for kubernetes.cordon has no answer");
  }

  @Test
  void iamIsAskedAboutTheResourceOfACallAndAboutItsUndo() throws IOException {
    account.aws.play(
        """
        answers:
          - operation: iam:SimulatePrincipalPolicy
            answer:
              EvaluationResults:
                - { EvalActionName: "autoscaling:SuspendProcesses", EvalDecision: allowed }
                - { EvalActionName: "autoscaling:DescribeAutoScalingGroups", EvalDecision: allowed }
                - { EvalActionName: "rds:DescribeDBInstances", EvalDecision: allowed }
                - { EvalActionName: "rds:RebootDBInstance", EvalDecision: implicitDeny }
        """);

    assertThat(warnings("aws.call", REBOOT))
        .singleElement()
        .asString()
        .startsWith(MISSING + "the IAM policy simulator denies rds:RebootDBInstance (arn:")
        .contains(":db:orders)", "tasuki-change");
    assertThat(
            warnings(
                "aws.call",
                "service: autoscaling, operation: SuspendProcesses,"
                    + " params: { autoScalingGroupName: web, scalingProcesses: [Launch] }"))
        .singleElement()
        .asString()
        .startsWith(MISSING + "for the undo, ")
        .contains("autoscaling:ResumeProcesses");
  }
}
