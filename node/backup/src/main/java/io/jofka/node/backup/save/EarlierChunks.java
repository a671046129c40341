package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import java.util.Map;
import java.util.Set;

/**
 * What a backup does with the chunks that it finds in the previous one. Pure.
 *
 * @param number of the new backup
 * @param packs of the previous backup, by their random parts
 * @param replaced the objects whose records it saves anew
 */
record EarlierChunks(long number, Map<Long, Pack> packs, Set<Long> replaced) {
    EarlierChunks replacing(Set<Long> objects) {
        return new EarlierChunks(number, packs, objects);
    }

    boolean isReplaced(Chunk chunk) {
        return replaced.contains(chunk.getRandom());
    }

    boolean isPacked(Chunk chunk) {
        return packs.containsKey(chunk.getRandom());
    }

    /** The number of the pack that gets the records of this chunk. Old records keep theirs, so that the next merges leave them alone. */
    long packNumber(Chunk chunk) {
        Pack pack = packs.get(chunk.getRandom());
        return pack == null || BackupRules.isMerged(pack, number) ? number : pack.getNumber();
    }
}
