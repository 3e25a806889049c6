package dev.tasuki.activities.tests.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.diagnosis.Gatherer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.processes.Await;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Records the cases of the module {@code diagnosis} anew, on a disposable cluster with real
 * kubelets on the nodes n1 and n2: {@code -Dtasuki.record=KUBECONFIG}, with {@code
 * -Dtasuki.kubectl=PATH} unless it is on the path, and {@code -Dtasuki.cases=REGEX} for some.
 */
@EnabledIfSystemProperty(named = "tasuki.record", matches = ".+")
class RecordFaultsIT {
  private static final Path FAULTS = Path.of("../../libs/diagnosis/src/test/resources/faults");
  private static final String KUBECONFIG = System.getProperty("tasuki.record", "");

  @Test
  void eachCaseIsRecordedHealthyAndBroken() throws IOException {
    JsonNode all =
        Json.mapper()
            .valueToTree(
                new Load(LoadSettings.builder().build())
                    .loadFromString(Files.readString(FAULTS.resolve("cases.yaml"))));
    List<JsonNode> cases =
        ApiFields.list(all).stream()
            .filter(
                one -> one.path("name").asText().matches(System.getProperty("tasuki.cases", ".*")))
            .toList();
    Map<String, Future<?>> recordings = new LinkedHashMap<>();
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(Path.of(KUBECONFIG).toFile()))
            .build()) {
      for (boolean alone : List.of(false, true)) {
        try (ExecutorService threads = Executors.newFixedThreadPool(alone ? 1 : 7)) {
          cases.stream()
              .filter(one -> one.has("undo") == alone)
              .forEach(one ->
                  recordings.put(
                      one.path("name").asText(),
                      threads.submit(new Recording(client, one)::record)));
        }
      }
    }
    assertThat(
            recordings.entrySet().stream()
                .filter(one -> one.getValue().state() != Future.State.SUCCESS)
                .map(one -> one.getKey() + ": " + one.getValue().exceptionNow()))
        .isEmpty();
  }

  private record Recording(KubernetesClient client, JsonNode fault) {
    String namespace() {
      return "rules-" + fault.path("name").asText();
    }

    Path record() throws IOException, InterruptedException {
      kubectl("", "create", "namespace", namespace());
      try {
        boolean web = fault.path("web").asBoolean();
        kubectl(
            Files.readString(FAULTS.resolve("db.yaml"))
                + (web ? "---\n" + Files.readString(FAULTS.resolve("web.yaml")) : ""),
            "apply",
            "-f",
            "-");
        ready();
        take(fault.path("alike"));
        ready();
        String of = fault.path("of").asText(web ? "Service/web" : "Deployment/db");
        write("healthy", await(of.matches("(Job|Pod)/.*") ? "Deployment/db" : of, "", web ? 5 : 0));
        take(fault.path("fault"));
        return write(
            "broken",
            await(of, fault.path("shows").asText("ERROR"), fault.path("after").asInt(web ? 8 : 0)));
      } finally {
        take(fault.path("undo"));
        kubectl("", "delete", "namespace", namespace(), "--wait=false");
      }
    }

    private void take(JsonNode steps) throws IOException, InterruptedException {
      for (JsonNode step : steps) {
        if (step.asText().equals("ready")) {
          ready();
        } else if (step.has("apply")) {
          kubectl(step.path("apply").toString(), "apply", "-f", "-");
        } else if (step.has("kubectl")) {
          kubectl("", ApiFields.texts(step.path("kubectl")).toArray(String[]::new));
        } else if (step.has("replace")) {
          // The API's times have whole seconds.
          Await.pause(Duration.ofSeconds(2));
          kubectl("", "delete", "pods", "--selector=app=" + step.path("replace").asText());
        } else if (step.has("patch")) {
          kubectl(
              "", "patch", step.path("patch").asText(), "--patch", step.path("with").toString());
        } else {
          patchTemplate(step);
        }
      }
    }

    private void patchTemplate(JsonNode step) throws IOException, InterruptedException {
      String name = step.has("web") ? "web" : "db";
      ObjectNode pod =
          step.path("pod") instanceof ObjectNode given ? given : Json.mapper().createObjectNode();
      if (step.path(name) instanceof ObjectNode container) {
        pod.withArrayProperty("containers").add(container.put("name", name));
      }
      kubectl(
          "",
          "patch",
          "deploy/" + name,
          "--patch",
          "{\"spec\":{\"template\":{\"spec\":" + pod + "}}}");
    }

    private void ready() {
      until(
          "all pods are Ready",
          () -> {
            var deployments =
                client.apps().deployments().inNamespace(namespace()).list().getItems();
            return deployments.stream()
                    .allMatch(one ->
                        one.getMetadata()
                                .getGeneration()
                                .equals(one.getStatus().getObservedGeneration())
                            && Stream.of(
                                    one.getStatus().getUpdatedReplicas(),
                                    one.getStatus().getAvailableReplicas())
                                .allMatch(one.getSpec().getReplicas()::equals))
                && client.pods().inNamespace(namespace()).list().getItems().size()
                    == deployments.stream().mapToInt(one -> one.getSpec().getReplicas()).sum();
          });
    }

    private Snapshot await(String of, String shows, int after) {
      until(
          "it shows " + shows,
          () ->
              shows.isEmpty()
                  || gather(of)
                      .filter(seen -> Pattern.compile(shows).matcher(Json.write(seen)).find())
                      .isPresent());
      Await.pause(Duration.ofSeconds(after));
      List<Snapshot> whole = new ArrayList<>();
      until("all is read in time", () -> whole.addAll(gather(of).stream().toList()));
      return whole.getFirst();
    }

    /** Absent if the machine was too busy for some read. */
    private Optional<Snapshot> gather(String of) {
      try {
        return Optional.of(
                new Gatherer(client, InstantSource.system())
                    .gather(new Diagnose.Input(namespace(), of, Duration.ofHours(2))))
            .filter(seen -> seen.unread().stream().allMatch(one -> one.why() != Unread.Why.SLOW));
      } catch (RunbookException e) {
        assertThat(e.error()).isEqualTo(RunbookError.TARGET_TRANSIENT);
        return Optional.empty();
      }
    }

    /** Each question costs the cluster some twenty requests. */
    private static void until(String what, BooleanSupplier condition) {
      assertThat(
              Await.until(
                  Duration.ofMinutes(3),
                  () -> {
                    Await.pause(Duration.ofSeconds(3));
                    return condition.getAsBoolean();
                  }))
          .as(what)
          .isTrue();
    }

    private Path write(String state, Snapshot snapshot) throws IOException {
      Path file =
          Files.createDirectories(FAULTS.resolve("recorded"))
              .resolve(fault.path("name").asText() + "." + state + ".json.gz");
      try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
        out.write(Json.write(snapshot).getBytes(StandardCharsets.UTF_8));
      }
      return file;
    }

    private void kubectl(String input, String... arguments)
        throws IOException, InterruptedException {
      List<String> command =
          new ArrayList<>(
              List.of(
                  System.getProperty("tasuki.kubectl", "kubectl"),
                  "--kubeconfig=" + KUBECONFIG,
                  "--namespace=" + namespace()));
      Stream.of(arguments).map(one -> one.replace("$NS", namespace())).forEach(command::add);
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (OutputStream in = process.getOutputStream()) {
        in.write(input.replace("$NS", namespace()).getBytes(StandardCharsets.UTF_8));
      }
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as("%s: %s", command, said).isZero();
    }
  }
}
