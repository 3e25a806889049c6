package dev.tasuki.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.installation.DiagnoseRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class DiagnoseCommandTest {
  @Test
  void aKindHasTheNamesThatKubectlTakes() {
    for (String kind : List.of("Deployment", "deploy", "deployments", "deployment.apps")) {
      DiagnoseRequest request =
          CommandLine.populateCommand(new DiagnoseCommand(), "shop/" + kind + "/api")
              .request(List.of());
      assertThat(request.namespace()).contains("shop");
      assertThat(request.of()).isEqualTo("Deployment/api");
    }
  }

  @Test
  void aWrongTargetIsRefusedBeforeAnythingIsRead() {
    Map.of(
            "diagnose",
            "name a namespace",
            "diagnose --snapshot a.json --context prod",
            "name a namespace",
            "diagnose deployment/api",
            "expected NAMESPACE or NAMESPACE/KIND/NAME",
            "diagnose shop/pod/..",
            "expected NAMESPACE or NAMESPACE/KIND/NAME",
            "diagnose shop/deploy/api -n shop",
            "with --namespace, the target is KIND/NAME",
            "diagnose shop --prometheus http://127.0.0.1:9090/select?extra_label=cluster=a",
            "--prometheus-label cluster=prod-a",
            "diagnose shop/secret/db",
            "\"secret\" cannot be diagnosed")
        .forEach((typed, message) -> {
          CommandRun run = CommandRun.of(Map.of(), typed.split(" ", -1));
          assertThat(run.err).contains(message);
          assertThat(run.code).isEqualTo(2);
        });
  }
}
