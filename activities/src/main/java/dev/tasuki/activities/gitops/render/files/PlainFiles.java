package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.RenderCache.Rendered;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Files of manifests that are read without a program. */
public final class PlainFiles {
  private static final int MOST_CHARACTERS = 16 << 20;

  private final List<Entry> files = new ArrayList<>();
  private final String reader;

  private record Entry(Source source, String path) {}

  /** Turns the text of a file into documents. */
  @FunctionalInterface
  public interface Reader {
    List<JsonNode> documents(String text, String path) throws NotRendered;
  }

  /** The name tells apart the ways in which the same files may be read. */
  public PlainFiles(String reader) {
    this.reader = reader;
  }

  /** Adds a file that is an input already, by its path without links. */
  public void add(Source source, String real) {
    files.add(new Entry(source, real));
  }

  String digest() {
    Hasher digest = Hashing.sha256().newHasher().putString(reader, UTF_8);
    for (Entry file : files) {
      digest.putString("\0" + file.path() + "\0" + file.source().fingerprint(file.path()), UTF_8);
    }
    return digest.hash().toString();
  }

  Rendered read(Reader reading) throws NotRendered {
    List<JsonNode> documents = new ArrayList<>();
    int characters = 0;
    for (Entry file : files) {
      String text = KubernetesYaml.decoded(file.source().content(file.path()));
      characters += text.length();
      if (characters > MOST_CHARACTERS || files.size() > StagedFiles.MOST_FILES) {
        throw WhyNot.of(Text.of("render.too-large", TreePaths.parent(file.path())));
      }
      documents.addAll(reading.documents(text, file.path()));
    }
    return new Rendered(ObjectTrees.objects(documents), characters);
  }
}
