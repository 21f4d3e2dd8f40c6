/** The colorblind-safe palette of M. Okabe and K. Ito (2008), without its orange and black. */
export const PALETTE = ['#56b4e9', '#009e73', '#cc79a7', '#f0e442', '#0072b2', '#999999'] as const;
