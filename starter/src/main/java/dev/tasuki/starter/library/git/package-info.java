/** Reads the followed branch from its Git server. Start with {@code RemoteBranch}. */
@NullMarked
package dev.tasuki.starter.library.git;

import org.jspecify.annotations.NullMarked;
