package dev.tasuki.activities.gitops.render;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** All that one rendering is made from. Working it out runs no program. */
public interface Recipe {
  /** Nothing else of any repository can change the rendering. */
  List<SourcePath> inputs();

  /** The objects, perhaps those of an earlier rendering of the same inputs. Do not change them. */
  List<JsonNode> render() throws NotRendered;

  /** The same from a new run of the programs, which shows what differs at each rendering. */
  List<JsonNode> renderAgain() throws NotRendered;
}
