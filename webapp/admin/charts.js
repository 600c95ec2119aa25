// Line charts of the last hour, drawn with Chart.js in the colours of the page.

import { timeToTheSecond } from '../shared/format.js';

Chart.defaults.locale = 'en-GB';
Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
new MutationObserver(recolour).observe(document.documentElement, { attributeFilter: ['data-theme'] });
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', recolour);

/** Makes a chart with a line for each of {label, colour, value(sample)}; colour names a custom property. */
export function chart(canvas, unit, lines) {
  const drawn = new Chart(canvas, {
    type: 'line',
    data: {
      labels: [],
      datasets: lines.map(({ label, colour }) => ({
        label,
        colour,
        data: [],
        borderWidth: 2,
        pointRadius: 0,
        tension: 0.25,
      })),
    },
    options: {
      animation: false,
      maintainAspectRatio: false,
      interaction: { mode: 'index', intersect: false },
      plugins: { legend: { align: 'end', labels: { boxWidth: 12, boxHeight: 2 } } },
      scales: {
        x: {
          ticks: { maxTicksLimit: 6, maxRotation: 0, autoSkipPadding: 16 },
          grid: { display: false },
          border: { display: false },
        },
        y: {
          beginAtZero: true,
          suggestedMax: 1,
          title: { display: true, text: unit },
          ticks: { maxTicksLimit: 5 },
          grid: {},
          border: { display: false },
        },
      },
    },
  });
  paint(drawn);
  return { lines, drawn };
}

/** Draws these samples, the oldest first. */
export function draw({ drawn, lines }, samples) {
  drawn.data.labels = samples.map((sample) => timeToTheSecond(sample.At));
  lines.forEach((line, i) => {
    drawn.data.datasets[i].data = samples.map(line.value);
  });
  drawn.update();
}

/** Gives the charts the colours of the theme that is shown now. */
function recolour() {
  for (const drawn of Object.values(Chart.instances)) {
    paint(drawn);
    drawn.update();
  }
}

function paint(drawn) {
  const colour = (name) => {
    drawn.canvas.style.color = `var(${name})`; // resolves light-dark()
    return getComputedStyle(drawn.canvas).color;
  };
  const { plugins, scales: { x, y } } = drawn.options;
  for (const text of [plugins.legend.labels, x.ticks, y.ticks, y.title]) {
    text.color = colour('--soft');
  }
  y.grid.color = colour('--line');
  for (const line of drawn.data.datasets) {
    line.borderColor = colour(line.colour);
    line.backgroundColor = line.borderColor;
  }
}
