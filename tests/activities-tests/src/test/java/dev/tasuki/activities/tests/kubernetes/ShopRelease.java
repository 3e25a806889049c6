package dev.tasuki.activities.tests.kubernetes;

import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.controlplane.Logins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A release that the real Helm deploys into a shop, from a chart that is only a manifest. */
final class ShopRelease {
  private final Shop shop;
  private final Path folder;
  private final Path program;

  ShopRelease(Shop shop, Path folder, Path program) {
    this.program = program;
    this.shop = shop;
    this.folder = folder;
  }

  /** Installs or upgrades it, as a team's pipeline would. */
  ProgramOutput deploy(String manifest, String... flags) throws IOException {
    Path chart = folder.resolve("chart");
    Files.createDirectories(chart.resolve("templates"));
    Files.writeString(
        chart.resolve("Chart.yaml"), "{ apiVersion: v2, name: shop, version: 1.0.0 }");
    Files.writeString(chart.resolve("templates/all.yaml"), manifest);
    List<String> arguments =
        new ArrayList<>(List.of("upgrade", "--install", "shop", chart.toString()));
    arguments.addAll(List.of(flags));
    return helm(arguments);
  }

  ProgramOutput rollBack(int revision) throws IOException {
    return helm(List.of("rollback", "shop", String.valueOf(revision)));
  }

  private ProgramOutput helm(List<String> arguments) throws IOException {
    Logins admin = new Logins(shop.plane().admin(), shop.plane().admin());
    Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), admin.kubeconfig("real"));
    List<String> command = new ArrayList<>(arguments);
    command.addAll(
        List.of(
            "--kubeconfig",
            kubeconfig.toString(),
            "--kube-context",
            "real",
            "--namespace",
            shop.namespace()));
    return new HelmChart(folder).helm(program, command);
  }
}
