package apidrive.chunk;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.OBJECT_DELETED;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;

/** Creates exceptions for chunks that were refused. */
public final class ChunkProblems {
    private ChunkProblems() {
    }

    public static ProblemException of(Problem problem, ChunkId id) {
        return problem.because(switch (problem) {
            case CHUNK_NOT_FOUND -> "chunk " + id + " is not stored here";
            case CHUNK_DAMAGED -> "this node's bytes of chunk " + id + " do not match their digest; "
                    + "fetch it from another replica, or store it again to repair it";
            case ID_TAKEN -> "different bytes are stored under the id " + id;
            case CHUNK_BLOCKED -> "an administrator blocked chunk " + id;
            case OBJECT_DELETED -> "the object that chunk " + id + " is stored for was deleted";
            case NO_FREE_SLOT -> "the slots or the disk of this node are full; delete files and empty the trash, "
                    + "or see /api/drive/servers for other nodes";
            default -> "chunk " + id + " was refused";
        });
    }
}
