package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.BiConsumer;
import okhttp3.HttpUrl;
import okio.ByteString;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The {@code index.yaml} of a Helm repository. It may be large, so it is read as a stream. */
final class ChartIndex {
  private static final int MOST_MEBIBYTES = 32;

  /** The digest is empty if the index gives none. */
  record Release(String version, String url, String digest) {}

  private final Iterator<Event> events;

  private ChartIndex(ByteString yaml) {
    LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
    this.events =
        new Parse(settings)
            .parseInputStream(new ByteArrayInputStream(yaml.toByteArray()))
            .iterator();
  }

  static HttpUrl of(HttpUrl repository) {
    return repository.newBuilder().addPathSegment("index.yaml").build();
  }

  /** The releases of each chart. */
  static Map<String, List<Release>> fetch(ChartServer server, HttpUrl repository)
      throws NotRendered {
    ByteString yaml =
        server.granted(server.get(of(repository), "*/*", server.login(), MOST_MEBIBYTES));
    try {
      return new ChartIndex(yaml).read();
    } catch (YamlEngineException | NoSuchElementException noIndex) {
      throw server.unexpected();
    }
  }

  private Map<String, List<Release>> read() {
    Event root = events.next();
    while (!(root instanceof MappingStartEvent)) {
      root = events.next();
    }
    Map<String, List<Release>> charts = new HashMap<>();
    List<String> keys = new ArrayList<>();
    eachEntry(
        root,
        (key, value) -> {
          keys.add(key);
          if (key.equals("entries")) {
            eachEntry(value, (name, list) -> charts.put(name, releases(list)));
          } else {
            skip(value);
          }
        });
    if (!keys.contains("apiVersion")) {
      throw new YamlEngineException("this is no index");
    }
    return charts;
  }

  private List<Release> releases(Event start) {
    if (!(start instanceof SequenceStartEvent)) {
      skip(start);
      return List.of();
    }
    List<Release> releases = new ArrayList<>();
    for (Event item = events.next(); !(item instanceof CollectionEndEvent); item = events.next()) {
      Map<String, String> fields = new HashMap<>();
      eachEntry(item, (key, value) -> fields.put(key, skip(value)));
      if (fields.containsKey("version") && fields.containsKey("urls")) {
        releases.add(
            new Release(
                fields.get("version"), fields.get("urls"), fields.getOrDefault("digest", "")));
      }
    }
    return List.copyOf(releases);
  }

  /** The reader gets the first event of each value, and has to take the others. */
  private void eachEntry(Event start, BiConsumer<String, Event> reader) {
    if (!(start instanceof MappingStartEvent)) {
      skip(start);
      return;
    }
    for (Event key = events.next(); !(key instanceof CollectionEndEvent); key = events.next()) {
      reader.accept(skip(key), events.next());
    }
  }

  /** Passes over a value, and returns the first text in it. */
  private String skip(Event start) {
    String first = "";
    int depth = 0;
    for (Event event = start; ; event = events.next()) {
      if (event instanceof CollectionStartEvent) {
        depth++;
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      } else if (event instanceof ScalarEvent scalar && first.isEmpty()) {
        first = scalar.getValue();
      }
      if (depth == 0) {
        return first;
      }
    }
  }
}
