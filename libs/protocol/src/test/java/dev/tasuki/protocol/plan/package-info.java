@NullMarked
package dev.tasuki.protocol.plan;

import org.jspecify.annotations.NullMarked;
