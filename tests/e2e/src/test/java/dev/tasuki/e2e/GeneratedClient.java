package dev.tasuki.e2e;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Generates a Java client from the starter's own description, and runs a program that uses it. */
final class GeneratedClient {
  private GeneratedClient() {}

  /** What the program prints. */
  static String run(Sandbox sandbox, Path folder, DemoPerson system, String node)
      throws IOException, InterruptedException {
    Path description =
        Files.writeString(
            folder.resolve("openapi.yml"), sandbox.api().get("/openapi.yml", system).body());
    var _ =
        java(
            "-jar",
            TestingTasuki.home().resolve("tests/e2e/target/openapi-generator-cli.jar").toString(),
            "generate",
            "-g",
            "java",
            "--library",
            "native",
            "-i",
            description.toString(),
            "-o",
            folder.toString(),
            "-p",
            "openApiNullable=false,useJakartaEe=true,supportUrlQuery=false",
            "--global-property",
            "apiTests=false,modelTests=false,apiDocs=false,modelDocs=false");
    Path program =
        Files.writeString(
            folder.resolve("src/main/java/Pipeline.java"),
            UnattendedSandbox.resource("Pipeline.java.txt"));
    String libraries =
        Installation.at(TestingTasuki.home()).classPath("starter").stream()
            .filter(jar -> jar.contains("jackson") || jar.contains("jakarta.annotation"))
            .collect(Collectors.joining(File.pathSeparator));
    return java(
        "-cp",
        libraries,
        program.toString(),
        sandbox.starterUrl(),
        system.token(),
        sandbox.person("hanako").token(),
        node);
  }

  private static String java(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
    command.addAll(List.of(arguments));
    return ProgramOutput.of(command).ofSuccess();
  }
}
