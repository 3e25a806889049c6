package dev.tasuki.activities.gitops.render.files;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.Repositories;
import dev.tasuki.activities.gitops.render.SourcePath;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The repositories of one rendering, and what it has read of them. */
public final class UsedSources {
  private final Repositories repositories;
  private final Set<SourcePath> inputs = Collections.synchronizedSet(new LinkedHashSet<>());

  public UsedSources(Repositories repositories) {
    this.repositories = repositories;
  }

  public Source at(String url, String revision) throws NotRendered {
    return new Source(
        repositories.at(url, revision),
        path -> inputs.add(new SourcePath(url, revision, path)),
        Source.Filter.NONE);
  }

  public List<SourcePath> inputs() {
    return List.copyOf(inputs);
  }
}
