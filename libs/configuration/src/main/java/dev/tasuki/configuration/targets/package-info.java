/** Clusters, accounts, environments and rings in tasuki.yml, and how they are reached. */
@NullMarked
package dev.tasuki.configuration.targets;

import org.jspecify.annotations.NullMarked;
