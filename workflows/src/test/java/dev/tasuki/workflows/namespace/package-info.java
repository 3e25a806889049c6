@NullMarked
package dev.tasuki.workflows.namespace;

import org.jspecify.annotations.NullMarked;
