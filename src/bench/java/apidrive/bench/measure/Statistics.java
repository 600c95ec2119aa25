package apidrive.bench.measure;

import java.util.List;
import java.util.stream.IntStream;

/** Median, ratios and fairness of small samples. */
public final class Statistics {
    private Statistics() {
    }

    /** Returns the middle value, or the mean of the two middle values. */
    public static double median(List<Double> values) {
        double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /** Divides the lists element by element, up to the end of the shorter one. */
    public static List<Double> ratios(List<Double> of, List<Double> to) {
        return IntStream.range(0, Math.min(of.size(), to.size()))
                .mapToObj(i -> of.get(i) / to.get(i)).toList();
    }

    /** Jain's index of fairness: 1 when all got the same, 1/n when one got everything. */
    static double fairness(List<Long> shares) {
        double sum = shares.stream().mapToDouble(Long::doubleValue).sum();
        double squares = shares.stream().mapToDouble(share -> (double) share * share).sum();
        return squares == 0 ? 1 : sum * sum / (shares.size() * squares);
    }
}
