package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Action;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles sources with the real compiler, which finds the processor as a service. */
record PluginBuild(Path folder) {
  private static final String IMPORTS =
      "import dev.tasuki.sdk.*; import java.util.*; import java.time.*;\n";

  /** Takes the sources by their classes' qualified names. */
  List<Diagnostic<? extends JavaFileObject>> compile(Map<String, String> sources) throws Exception {
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve("src/" + source.getKey().replace('.', '/') + ".java");
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      files.add(
          Files.writeString(
              file,
              "package "
                  + source.getKey().replaceFirst("\\.\\w+$", ";")
                  + IMPORTS
                  + source.getValue()));
    }
    String sdk =
        Path.of(Action.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .toString();
    String output = Files.createDirectories(classes()).toString();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8)) {
      List<String> options =
          List.of(
              "-Xmaxerrs",
              "1000",
              "-processorpath",
              sdk,
              "-cp",
              sdk + File.pathSeparator + output,
              "-d",
              output);
      compiler
          .getTask(null, manager, found, options, null, manager.getJavaFileObjectsFromPaths(files))
          .call();
    }
    return found.getDiagnostics();
  }

  Path classes() {
    return folder.resolve("classes");
  }

  Path contracts() {
    return classes().resolve("META-INF/tasuki/actions");
  }

  String contract(String action) throws IOException {
    return Files.readString(contracts().resolve(action + ".json"));
  }
}
